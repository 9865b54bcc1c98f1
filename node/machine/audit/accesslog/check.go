package accesslog

import (
	"context"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// maxFindings bounds a check's result.
const maxFindings = 20

// Result says whether the access log is as it was written.
type Result struct {
	Lines    int         `json:"lines"`
	Findings []node.Text `json:"findings"` // empty if it is
}

func (r *Result) found(vi, en string, args ...any) {
	if len(r.Findings) < maxFindings {
		r.Findings = append(r.Findings, node.Textf(vi, en, args...))
	}
}

// Check verifies the lines against their hashes, the signed ends and this machine's digests.
func (l *Log) Check(ctx context.Context) (Result, error) {
	return l.check(ctx, func(line) error { return nil })
}

// check also calls visit with each line, the oldest first.
func (l *Log) check(ctx context.Context, visit func(line) error) (Result, error) {
	result := Result{Findings: []node.Text{}}
	quoted, err := l.quotedEnds(ctx)
	if err != nil {
		return result, err
	}
	err = l.cfg.Store.View(func(tx *store.Tx) error {
		e, err := l.readEnds(tx)
		if err != nil {
			return err
		}
		if e.Forged > e.Start.Line {
			result.found("Chữ ký của nhật ký bị mất hoặc bị sửa trước dòng %d.",
				"The log's signature was removed or changed before line %d.", e.Forged)
		}
		return checkLines(tx, e, quoted, &result, visit)
	})
	return result, err
}

func checkLines(tx *store.Tx, e ends, quoted map[uint64]string, result *Result, visit func(line) error) error {
	at := e.Start
	var stopped error
	err := eachBlock(tx, false, func(first uint64, block []byte) bool {
		for _, ln := range linesOf(first, block) {
			if ln.Line > at.Line+1 {
				result.found("Thiếu các dòng từ %d đến %d.", "Lines %d to %d are missing.", at.Line+1, ln.Line-1)
			} else if ln.position != at.next(ln.json) {
				result.found("Dòng %d bị sửa, hoặc dòng trước nó bị xóa.",
					"Line %d was changed, or a line before it was removed.", ln.Line)
			}
			if strings.HasPrefix(ln.Hash, quoted[ln.Line]) {
				delete(quoted, ln.Line)
			}
			at = ln.position
			result.Lines++
			if stopped = visit(ln); stopped != nil {
				return false
			}
		}
		return true
	})
	if at != e.End {
		result.found("Phần cuối nhật ký bị xóa hoặc bị viết lại: dòng cuối phải là dòng %d.",
			"The end of the log was removed or rewritten: its last line should be line %d.", e.End.Line)
	}
	if len(quoted) > 0 {
		result.found("Nhật ký không khớp với %d bản tóm tắt mà máy này đã niêm phong để gửi tỉnh.",
			"The log doesn't match %d of the digests that this machine sealed for the province.", len(quoted))
	}
	if err != nil {
		return err
	}
	return stopped
}

// Request asks for the lines that `vungxa audit --access` prints.
type Request struct {
	Days int `json:"days"` // only the last so many days; 0 means all
}

// Print sends each line as an [AccessLine], the oldest first, and checks the whole log.
func (l *Log) Print(ctx context.Context, request Request, send func(any) error) (Result, error) {
	if err := l.Flush(); err != nil {
		return Result{}, err
	}
	since, pack := l.cfg.Now().Add(-time.Duration(request.Days)*24*time.Hour).UnixMilli(), l.cfg.Pack()
	return l.check(ctx, func(ln line) error {
		if ln.event.Kind == "" || request.Days > 0 && ln.event.AtMS < since {
			return nil
		}
		return send(describe(pack, ln.event))
	})
}
