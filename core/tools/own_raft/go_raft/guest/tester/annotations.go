package tester

import "time"

// The course draws annotations on a timeline. Here they go to the server log, and have no color.

const (
	COLOR_INFO    = ""
	COLOR_NEUTRAL = ""
	COLOR_SUCCESS = ""
	COLOR_FAILURE = ""
	COLOR_FAULT   = ""
	COLOR_USER    = ""
)

func Annotate(tag, summary, details string) { println(tag+":", summary, details) }

func GetAnnotateTimestamp() int64                                   { return time.Now().UnixNano() }
func AnnotatePointColor(tag, summary, details, _ string)            { Annotate(tag, summary, details) }
func AnnotateInterval(tag string, _ int64, summary, details string) { Annotate(tag, summary, details) }
func AnnotateIntervalColor(tag string, _ int64, summary, details, _ string) {
	Annotate(tag, summary, details)
}
func AnnotateContinuous(tag, summary, details string)         { Annotate(tag, summary, details) }
func AnnotateContinuousColor(tag, summary, details, _ string) { Annotate(tag, summary, details) }
func AnnotateContinuousEnd(string)                            {}
func AnnotateInfo(summary, details string)                    { Annotate("info", summary, details) }
func AnnotateInfoInterval(_ int64, summary, details string)   { Annotate("info", summary, details) }
func AnnotateCheckerBegin(details string)                     { Annotate("check", "", details) }
func AnnotateCheckerSuccess(summary, details string)          { Annotate("check", summary, details) }
func AnnotateCheckerFailure(summary, details string)          { Annotate("check", summary, details) }
func AnnotateCheckerNeutral(summary, details string)          { Annotate("check", summary, details) }

// These are new in 2026.

func GetAnnotatorTimestamp() int64                               { return GetAnnotateTimestamp() }
func AnnotatePoint(tag, summary, details string)                 { Annotate(tag, summary, details) }
func PostAnnotatorInfoInterval(_ int64, summary, details string) { Annotate("info", summary, details) }
