// A daemon that serves while its node has quorum. It logs to syslog, reconnects, and stops on SIGTERM.
package main

// #cgo LDFLAGS: -lquorum
// #include <corosync/quorum.h>
// extern void quorumChanged(quorum_handle_t, uint32_t, uint64_t, uint32_t, uint32_t *);
import "C"

import (
	"context"
	"fmt"
	"log"
	"log/syslog"
	"os/signal"
	"syscall"
	"time"
)

var quorum = make(chan bool)

//export quorumChanged
func quorumChanged(handle C.quorum_handle_t, quorate C.uint32_t, ring C.uint64_t, count C.uint32_t, members *C.uint32_t) {
	quorum <- quorate != 0
}

// follow returns when the connection has failed.
func follow() error {
	var handle C.quorum_handle_t
	var kind C.uint32_t
	callbacks := C.quorum_callbacks_t{quorum_notify_fn: C.quorum_notification_fn_t(C.quorumChanged)}

	if result := C.quorum_initialize(&handle, &callbacks, &kind); result != C.CS_OK {
		return fmt.Errorf("initialize: error %d", result)
	}
	defer C.quorum_finalize(handle)
	if result := C.quorum_trackstart(handle, C.CS_TRACK_CHANGES); result != C.CS_OK {
		return fmt.Errorf("trackstart: error %d", result)
	}
	return fmt.Errorf("dispatch: error %d", C.quorum_dispatch(handle, C.CS_DISPATCH_BLOCKING))
}

func main() {
	logger, err := syslog.NewLogger(syslog.LOG_NOTICE|syslog.LOG_DAEMON, 0)
	if err != nil {
		log.Fatal(err)
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	go func() {
		for {
			logger.Print(follow())
			quorum <- false
			time.Sleep(time.Second)
		}
	}()
	for {
		select {
		case quorate := <-quorum:
			if quorate {
				logger.Print("serving")
			} else {
				logger.Print("suspended")
			}
		case <-ctx.Done():
			logger.Print("shutting down")
			return
		}
	}
}
