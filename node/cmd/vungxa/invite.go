package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/privacy/restricted"
)

type inviteCmd struct {
	Dir  string `required:"" type:"path" help:"The directory of the running node that founded the office." vi:"Thư mục của nút đang chạy đã lập văn phòng."`
	JSON bool   `help:"Print a JSON object whenever something has changed." vi:"Mỗi khi có thay đổi, in một đối tượng JSON."`

	Complaints restricted.Choice `placeholder:"main|both|new" help:"For the office's second machine: whether the main machine, both or only the new one will read complaints. Without it, the command asks." vi:"Khi thêm máy thứ hai: máy chính (main), cả hai máy (both) hay chỉ máy mới (new) được đọc đơn tố cáo. Nếu không ghi, lệnh sẽ hỏi."`
}

// Run invites another machine into the office, and waits until it has joined.
func (i inviteCmd) Run(ctx context.Context, c *console) error {
	for looks := 0; ; looks++ {
		door, err := i.door(ctx, c)
		mayPass := err != nil && node.CodeOf(err) != node.Forbidden
		if mayPass && looks > 0 && looks < openingLooks && pause(ctx, openingLook) == nil {
			continue // while it opens anew, the node has no door
		}
		if err != nil {
			return err
		}
		if looks == 0 {
			if i.Complaints, err = i.choose(ctx, c, door.Do); err != nil {
				return err
			}
		}
		last, err := i.follow(ctx, c, door.Do)
		if err != nil {
			return err
		}
		if last.State != "opening" {
			return i.end(c, last)
		}
		if err := pause(ctx, openingLook); err != nil {
			return err
		}
	}
}

// doJob is [client.Door.Do].
type doJob func(ctx context.Context, job string, order any, told func(json.RawMessage) error, result any) error

// choose settles which machine reads complaints, if the office has to, and returns the choice.
func (i inviteCmd) choose(ctx context.Context, c *console, do doJob) (choice restricted.Choice, err error) {
	var question restricted.ComplaintsQuestion
	if choice = i.Complaints; choice == "" {
		if err := do(ctx, restricted.ChoiceJob, choice, nil, &question); err != nil || !question.MustChoose {
			return "", err
		}
		if i.JSON {
			return "", restricted.ErrUnchosen
		}
		if choice, err = c.askComplaints(question); err != nil {
			return "", err
		}
	}
	return choice, do(ctx, restricted.ChoiceJob, choice, nil, &question)
}

// askComplaints takes no "yes", so that a script's answer to the four words marks no machine.
func (c *console) askComplaints(question restricted.ComplaintsQuestion) (restricted.Choice, error) {
	choices := map[string]restricted.Choice{"1": restricted.MainMachine, "2": restricted.BothMachines}
	c.warn("Máy nào được đọc đơn tố cáo? Máy khác vẫn ghi được đơn, nhưng ghi xong thì không đọc lại được.\n"+
		"Không tắt lại được mã hóa. Ở máy được chọn, mỗi người cần một mật khẩu riêng, đặt bằng mã đăng nhập.\n\n"+
		"    1  Máy chính này\n    2  Cả máy này và máy mới",
		"Which machine will read complaints? The others can take one down, but can't read it afterwards.\n"+
			"Encryption can't be turned off. A chosen machine needs separate passwords, which codes set.\n\n"+
			"    1  This main machine\n    2  Both this machine and the new one")
	if why := question.MainNeeded; why != nil {
		c.warn("\nKhông chọn riêng máy mới được. %s", "\nThe new machine alone can't be chosen. %s", c.text(*why))
	} else {
		choices["3"] = restricted.NewMachine
		c.warn("    3  Chỉ máy mới, chẳng hạn máy của lãnh đạo", "    3  Only the new machine, such as a leader's PC")
	}
	for {
		c.warn("Gõ một số:", "Type a number:")
		line, err := c.readUnlessStopped(c.input())
		switch choice, ok := choices[strings.TrimSpace(line)]; {
		case ok:
			return choice, nil
		case errors.Is(err, io.EOF):
			return "", restricted.ErrUnchosen
		case err != nil:
			return "", err
		}
	}
}

// follow starts an invitation, shows its states, and returns the last one. The other machine may hang up and return
// with other words while a question is open, so an answer counts for the words that are shown when it is given.
func (i inviteCmd) follow(ctx context.Context, c *console, do doJob) (officejoin.Invitation, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	var last officejoin.Invitation
	lines, ended := make(chan json.RawMessage), make(chan error, 1)
	go func() {
		ended <- do(ctx, "invite", struct{}{}, func(line json.RawMessage) error {
			select {
			case lines <- slices.Clone(line):
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		}, &last)
	}()
	question := wordsQuestion{console: c, input: c.input()}
	for {
		var err error
		select {
		case err := <-ended:
			return last, err
		case line := <-lines:
			var now officejoin.Invitation
			if err = json.Unmarshal(line, &now); err == nil {
				err = i.tell(c, now)
				question.update(now)
			}
		case answer := <-question.answered:
			question.answered = nil
			if err = answer.err; err == nil && question.words != nil {
				err = do(ctx, "invite-words", officejoin.WordsRequest{Same: answer.same}, nil, &struct{}{})
			}
			if node.CodeOf(err) == node.Conflict { // The other machine has just hung up. The next state says so.
				err = nil
			}
		}
		if err != nil {
			return officejoin.Invitation{}, err
		}
	}
}

// wordsQuestion asks about an invitation's four words without blocking.
type wordsQuestion struct {
	console  *console
	input    *bufio.Reader
	words    []string         // those to compare now; nil if there are none
	answered chan wordsAnswer // nil unless an answer is being read
}

type wordsAnswer struct {
	same bool
	err  error
}

// update withdraws words that no longer count, and asks about new ones.
func (q *wordsQuestion) update(now officejoin.Invitation) {
	if now.State != "words" {
		now.Words = nil
	}
	if slices.Equal(now.Words, q.words) {
		return
	}
	if q.words != nil {
		q.console.warn("Bốn từ ở trên không còn dùng nữa. Hãy chờ bốn từ mới.",
			"The four words above no longer count. Wait for new ones.")
	}
	if q.words = now.Words; q.words == nil {
		return
	}
	q.console.showWords(q.words)
	if q.answered != nil {
		q.console.promptYesOrNo()
		return
	}
	answered := make(chan wordsAnswer, 1)
	q.answered = answered
	go func() { // A read that nobody answers is left to the end of the process.
		same, err := q.console.yes(q.input)
		answered <- wordsAnswer{same, err}
	}()
}

// openingLook is how long a node is left alone that opens its port for others.
const openingLook = time.Second

// openingLooks is how often it is looked for again: a slow machine takes many.
const openingLooks = 120

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (i inviteCmd) door(ctx context.Context, c *console) (client.Door, error) {
	running, err := requireRunning(i.Dir)
	if err != nil {
		return client.Door{}, err
	}
	return c.door(ctx, running, "invite")
}

func (i inviteCmd) tell(c *console, now officejoin.Invitation) error {
	if i.JSON {
		return json.NewEncoder(c.out).Encode(now)
	}
	if problem, is := now.Problem.Get(); is {
		c.say("%s", "%s", c.text(node.Text(problem)))
	}
	if now.State == "waiting" {
		c.say("Trên máy mới, chọn “Cách khác” và gõ mã, hoặc chạy: vungxa new --dir THƯ_MỤC --join MÃ",
			"On the new machine choose “Other ways” and type the code, or run: vungxa new --dir DIR --join CODE")
		c.say("\n    mã:       %s", "\n    code:     %s", now.Code)
		c.say("    địa chỉ:  %s  (nếu máy mới không tự tìm thấy)\n", "    address:  %s  (where the new machine doesn't find it by itself)\n", strings.Join(now.Addresses, ", "))
	}
	return nil
}

func (i inviteCmd) end(c *console, last officejoin.Invitation) error {
	if problem, is := last.Problem.Get(); is && last.State != "joined" {
		return &node.Error{Code: node.Unavailable, Message: node.Text(problem)}
	}
	if i.JSON {
		return json.NewEncoder(c.out).Encode(last)
	}
	c.say("%s đã vào văn phòng. Hồ sơ đang được chép sang.", "%s has joined the office. The records are on their way.", last.Machine)
	isMarked := i.Complaints == restricted.BothMachines || i.Complaints == restricted.NewMachine
	if last.Slip != nil && isMarked {
		c.say("Ở máy đó, %s mở khóa lần đầu bằng mã: %s", "There, %s unlocks it for the first time with: %s",
			last.Slip.Officer, last.Slip.Code)
	} else if last.Slip != nil {
		c.say("Ở máy đó, %s đăng nhập lần đầu bằng mã: %s", "There, %s signs in for the first time with: %s",
			last.Slip.Officer, last.Slip.Code)
	}
	if isMarked {
		c.say("Máy đó đọc được đơn tố cáo. Trước khi tắt máy, hãy để lãnh đạo đặt mật khẩu ở đó bằng mã lấy từ:\n"+
			"    vungxa signin --elsewhere --officer TÊN --dir %s",
			"It reads complaints. Before it is switched off, have a leader set her password there with a code from:\n"+
				"    vungxa signin --elsewhere --officer ID --dir %s", osfile.Quote(i.Dir))
	}
	return nil
}

// sameWords asks whether another machine shows the same words.
func (c *console) sameWords(answers *bufio.Reader, words []string) (bool, error) {
	c.showWords(words)
	return c.yes(answers)
}

func (c *console) showWords(words []string) {
	c.warn("\nBốn từ này có giống hệt trên máy kia không?\n\n    %s\n",
		"\nDoes the other machine show these same four words?\n\n    %s\n", strings.Join(words, "  ·  "))
}

func (c *console) promptYesOrNo() { c.warn("Gõ “có” hoặc “không”:", "Type yes or no:") }

// yes reads whether somebody agrees.
func (c *console) yes(answers *bufio.Reader) (bool, error) {
	for {
		c.promptYesOrNo()
		line, err := c.readUnlessStopped(answers)
		said := strings.Join(fold.Words(line), " ")
		switch {
		case slices.Contains([]string{"co", "c", "yes", "y"}, said):
			return true, nil
		case slices.Contains([]string{"khong", "k", "no", "n"}, said):
			return false, nil
		case errors.Is(err, io.EOF):
			return false, node.Errorf(node.Invalid, "Không có ai trả lời.", "nobody has answered")
		case err != nil:
			return false, err
		}
	}
}
