// Tests the adapter for students' files of an earlier form. The labs' key/right folders have whole files of that form.
#include "course/function_grader/earlier_form.h"

#include <gtest/gtest.h>

namespace orrery::course::function_grader {
namespace {

TEST(EarlierForm, ParametersAndTheirArgumentsGoWhateverTheyAreCalled) {
  EXPECT_EQ(
      in_todays_form(
          "void h(Guards const& t, int a);\n"
          "void f(int a, const mvcc::Rules& /*rules*/,\n"
          "       [[maybe_unused]] const orrery::Guards& g) { h(g, a); send(a, g); k(Guards()); }"),
      "void h( int a);\nvoid f(int a /*rules*/\n) { h( a); send(a); k(); }");
}

TEST(EarlierForm, OtherUsesGetAStandIn) {
  EXPECT_EQ(in_todays_form(
                "bool f(const Guards& g) { (void)g; return g(a, \"\") && io.guards.rule(r); }"),
            "bool f() { (void)::orrery::EarlierParameter(); return ::orrery::EarlierParameter()(a, "
            "\"\") && "
            "::orrery::EarlierParameter().rule(r); }");
}

TEST(EarlierForm, AFileOfTodaysFormStaysAsItIs) {
  for (const char* source :
       {"struct Rules {};\nint f(const Rules& rules) { return g(rules); }",
        "// Guards\nint f(int guards) { return g(guards, \"Rules\"); }", "f(const Guards& g", ""}) {
    EXPECT_EQ(in_todays_form(source), source);
  }
}

}  // namespace
}  // namespace orrery::course::function_grader
