package alarms_test

import (
	"bytes"
	"io"
	"mime/quotedprintable"
	"net/mail"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/server/alarms"
)

func TestAlarmsLinkToThePublicPage(t *testing.T) {
	channels, mails := mailbox(t)
	s := sender(new([]byte))
	s.PageURL = "https://vungxa.example.org/"
	must(t, s.Set(channels))
	must(t, s.Raise(t.Context(), []alarms.Alarm{{ID: "disk/1", Text: "Đĩa đầy.", Communes: []string{"01290"}}}))
	m, err := mail.ReadMessage(bytes.NewReader(<-mails))
	must(t, err)
	body, err := io.ReadAll(quotedprintable.NewReader(m.Body))
	if err != nil || !strings.Contains(string(body), "https://vungxa.example.org/offices/01290") {
		t.Errorf("the mail lacks the link to the office: %s, %v", body, err)
	}
}
