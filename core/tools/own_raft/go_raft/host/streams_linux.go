package host

import (
	"io"
	"syscall"
	"unsafe"
)

// StandardStreams bypasses Go's scheduler. A blocking system call would wake the runtime's monitor thread in every
// step, which costs more than most steps do.
func StandardStreams() Streams { return Streams{rawFile(0), rawFile(1), rawFile(2)} }

type rawFile uintptr

func (f rawFile) transfer(call uintptr, data []byte, ready int16) (int, error) {
	for {
		n, _, errno := syscall.RawSyscall(call, uintptr(f), uintptr(unsafe.Pointer(unsafe.SliceData(data))),
			uintptr(len(data)))
		switch errno {
		case 0:
			return int(n), nil
		case syscall.EAGAIN:
			wanted := struct {
				fd              int32
				events, revents int16
			}{fd: int32(f), events: ready}
			syscall.Syscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&wanted)), 1, 0, 0, 0, 0)
		case syscall.EINTR:
		default:
			return 0, errno
		}
	}
}

func (f rawFile) Read(data []byte) (int, error) {
	n, err := f.transfer(syscall.SYS_READ, data, syscall.EPOLLIN)
	if n == 0 && err == nil {
		return 0, io.EOF
	}
	return n, err
}

func (f rawFile) Write(data []byte) (done int, err error) {
	for n := 0; done < len(data) && err == nil; done += n {
		n, err = f.transfer(syscall.SYS_WRITE, data[done:], syscall.EPOLLOUT)
	}
	return done, err
}
