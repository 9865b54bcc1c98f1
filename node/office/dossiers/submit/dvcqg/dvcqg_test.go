package dvcqg

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/submit"
)

// Only a clear answer counts as "not there" or as a refusal, since either lets a dossier go again.
func TestOddAnswers(t *testing.T) {
	for _, c := range []struct {
		status            int
		body, ask, handed string
	}{
		{200, `{"error_code":"00","result":[]}`, "not there", "taken"},
		{200, `{"error_code":0,"result":[{"MAHOSO":"H14-1"}]}`, "H14-1", "taken"},
		{200, `{"error_code":0,"result":[{}]}`, "VX1", "taken"},
		{200, `{"error_code":0,"result":null}`, "can't ask", "taken"},
		{200, `{"error_code":0}`, "can't ask", "taken"},
		{200, `{"error_code":-1,"message":"Sai","result":[]}`, "can't ask", "Sai (error_code -1)"},
		{200, `{"result":[]}`, "lost", "lost"},
		{200, `{"error_code":0,"resu`, "lost", "lost"},
		{200, `<html>`, "lost", "lost"},
		{500, `{"error_code":1}`, "lost", "lost"},
		{307, ``, "lost", "lost"},
	} {
		var requests atomic.Int32
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			requests.Add(1)
			w.Header().Set("Location", "/again")
			w.WriteHeader(c.status)
			fmt.Fprint(w, c.body)
		}))
		s := session{address: server.URL}
		ask, err := s.Ask(t.Context(), "VX1")
		switch {
		case errors.Is(err, submit.ErrCannotAsk):
			ask = "can't ask"
		case err != nil:
			ask = "lost"
		case ask == "":
			ask = "not there"
		}
		answer, err := s.Hand(t.Context(), submit.Dossier{Code: "VX1"})
		handed := answer.Reason
		if err != nil {
			handed = "lost"
		} else if !answer.Refused {
			handed = "taken"
		}
		if server.Close(); ask != c.ask || handed != c.handed || requests.Load() != 2 {
			t.Errorf("%d %s: %q and %q in %d requests; want %q and %q in 2", c.status, c.body, ask, handed, requests.Load(), c.ask, c.handed)
		}
	}
}
