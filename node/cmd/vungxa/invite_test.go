package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/privacy/restricted"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestInviteGoesOnWaitingWhenTheOtherMachineHangsUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		input, keyboard := io.Pipe()
		c := &console{out: io.Discard, stdin: os.Stdin, lines: bufio.NewReader(input)}
		states := make(chan officejoin.Invitation)
		var verdicts []bool
		var refusal error
		do := func(_ context.Context, _ string, order any, told func(json.RawMessage) error, result any) error {
			if verdict, ok := order.(officejoin.WordsRequest); ok {
				verdicts = append(verdicts, verdict.Same)
				return refusal
			}
			for state := range states {
				line, err := json.Marshal(state)
				if err != nil {
					return err
				}
				if err := told(line); err != nil {
					return err
				}
			}
			result.(*officejoin.Invitation).State = "joined"
			return nil
		}
		show := func(state string, words ...string) {
			states <- officejoin.Invitation{State: state, Words: words}
			synctest.Wait()
		}
		answer := func(line string, want ...bool) {
			t.Helper()
			_, err := io.WriteString(keyboard, line+"\n")
			testkit.Check(t, err)
			if synctest.Wait(); !slices.Equal(verdicts, want) {
				t.Errorf("the node has got the verdicts %v; want %v", verdicts, want)
			}
		}
		go func() {
			if last, err := (inviteCmd{}).follow(t.Context(), c, do); err != nil || last.State != "joined" {
				t.Errorf("the command has ended with %+v, %v", last, err)
			}
		}()

		// An answer to words that were withdrawn goes nowhere.
		show("words", "one")
		show("waiting")
		answer("no")

		// The node knows of the hang-up before the command does.
		show("words", "two")
		refusal = officejoin.ErrNoWords
		answer("yes", true)
		show("waiting")

		// Words are replaced while the question is open.
		show("words", "three")
		show("words", "four")
		refusal = nil
		answer("yes", true, true)
		close(states)
		synctest.Wait()
	})
}

func TestStoppingEndsAQuestionThatNobodyAnswers(t *testing.T) {
	silent, keyboard := io.Pipe()
	defer keyboard.Close()
	stopped := make(chan struct{})
	close(stopped)
	c := &console{out: io.Discard, stopped: stopped}
	if agreed, err := c.yes(bufio.NewReader(silent)); agreed || !errors.Is(err, errStopped) {
		t.Errorf("got %v, %v; want %v", agreed, err, errStopped)
	}
}

func TestInviteAsksForTheMachineForComplaints(t *testing.T) {
	open := restricted.ComplaintsQuestion{MustChoose: true}
	withMain := restricted.ComplaintsQuestion{MustChoose: true, MainNeeded: &node.Text{VI: "vì", EN: "why"}}
	for name, c := range map[string]struct {
		cmd      inviteCmd
		question restricted.ComplaintsQuestion
		typed    string
		want     restricted.Choice
		wantErr  error
	}{
		"an answer":            {question: open, typed: "3\n", want: restricted.NewMachine},
		"one that isn't there": {question: withMain, typed: "3\n2\n", want: restricted.BothMachines},
		"a script's yes":       {question: open, typed: "có\n", wantErr: restricted.ErrUnchosen},
		"JSON without the flag": {
			cmd: inviteCmd{JSON: true}, question: open, typed: "1\n", wantErr: restricted.ErrUnchosen,
		},
		"the flag":          {cmd: inviteCmd{Complaints: "main"}, question: open, want: restricted.MainMachine},
		"nothing to choose": {typed: "1\n"},
	} {
		var sent restricted.Choice
		do := func(_ context.Context, _ string, request any, _ func(json.RawMessage) error, result any) error {
			sent, *result.(*restricted.ComplaintsQuestion) = request.(restricted.Choice), c.question
			return nil
		}
		terminal := &console{out: io.Discard, stdin: os.Stdin, lines: bufio.NewReader(strings.NewReader(c.typed))}
		got, err := c.cmd.choose(t.Context(), terminal, do)
		if got != c.want || sent != c.want || !errors.Is(err, c.wantErr) {
			t.Errorf("%s: got %q and %v, and sent %q; want %q and %v", name, got, err, sent, c.want, c.wantErr)
		}
	}
}
