package supervisor

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"testing"
)

// TestMain plays a window that answers its first status, if a test starts this program as one.
func TestMain(m *testing.M) {
	if len(os.Args) != 2 || os.Args[1] != "window" {
		os.Exit(m.Run())
	}
	ctx, link := Connect(context.Background(), os.Stdin, os.Stdout)
	fmt.Println("a library's warning")
	link.Send(Request{Do: Answer, Password: (<-link.Statuses).State.Page})
	<-ctx.Done()
}

func TestAWindowsProcessTalksUntilItIsClosedOrKilled(t *testing.T) {
	for _, killed := range []bool{false, true} {
		cmd := exec.Command(os.Args[0], "window")
		w, err := startWindow(cmd)
		if err != nil {
			t.Fatal(err)
		}
		w.statuses <- Status{State: serving}
		if got, want := <-w.requests, (Request{Do: Answer, Password: serving.Page}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
		if killed {
			if err := cmd.Process.Kill(); err != nil {
				t.Fatal(err)
			}
			<-w.ended
		}
		if w.close(); (w.err != nil) != killed {
			t.Errorf("killed %t: %v", killed, w.err)
		}
	}
}
