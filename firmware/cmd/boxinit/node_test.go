//go:build linux

package main

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// pageWith returns the address of a node's page that answers with a status. For 0, it drops the connection.
func pageWith(t *testing.T, status int) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if status == 0 {
			panic(http.ErrAbortHandler)
		}
		w.WriteHeader(status)
	}))
	t.Cleanup(server.Close)
	return server.URL + "/"
}

func TestOnlyAWorkingPageCountsAsAnAnswer(t *testing.T) {
	for status, want := range map[int]bool{0: false, http.StatusServiceUnavailable: false, http.StatusOK: true} {
		url := pageWith(t, status)
		equal(t, fmt.Sprint("the status ", status, " counts"), answers(t.Context(), url, time.Minute), want)
	}
}

func TestAFaultIsForgottenOnceTheNodeAnswers(t *testing.T) {
	b := newBox(t)
	b.patience = time.Hour
	b.write(faultFile, "silent")
	url := pageWith(t, http.StatusOK)
	ctx, up := context.WithCancel(t.Context())
	b.watchPage(ctx, url, up)
	equal(t, "the fault", sysfs(faultFile), "")
	equal(t, "the watchdog expects another answer", b.watchdog.due.Load() > 0, true)
}

func TestANodeThatDoesNotAnswerIsNotUnlocked(t *testing.T) {
	b := newBox(t)
	url := pageWith(t, 0)
	equal(t, "unlocked", b.sendSecret(url, "a password"), false)
	equal(t, "unlocked at an address that is none", b.sendSecret(":", "a password"), false)
	contains(t, "the screen", b.shown(), "That failed")
}

func TestTheEndOfACrashedNodesOutputIsKept(t *testing.T) {
	said := &lastWords{}
	fmt.Fprint(said, "starting\n")
	fmt.Fprint(said, strings.Repeat(".", 991))
	fmt.Fprint(said, "disk full")
	equal(t, "the output", string(said.kept), strings.Repeat(".", 991)+"disk full")
}
