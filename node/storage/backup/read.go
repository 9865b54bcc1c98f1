package backup

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"lukechampine.com/blake3"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
)

// Items calls f with every item of a backup, in order. Each part is authenticated
// before any of it is given; one that is missing or damaged ends it with an error.
// The slices are f's only until it returns.
func (s *Set) Items(ctx context.Context, m *Manifest, f func(key, value []byte) error) error {
	return s.readAll(ctx, m, &reader{f: f})
}

func (s *Set) readAll(ctx context.Context, m *Manifest, r *reader) error {
	if err := s.readParts(ctx, m, 0, r); err != nil {
		return err
	}
	if r.items != m.Items && !r.skipped {
		return node.Errorf(node.Damaged,
			"Bản sao lưu số %d có %d mẩu dữ liệu, phải là %d. Hãy dùng một bản khác (`vungxa restore --number`).",
			"backup %d holds %d items and should hold %d; use another one (`vungxa restore --number`)",
			m.Number, r.items, m.Items)
	}
	return nil
}

// readParts passes a backup's parts to a reader, from the index first on.
func (s *Set) readParts(ctx context.Context, m *Manifest, first int, r *reader) error {
	for i := first; i < m.Parts; i++ {
		if err := ctx.Err(); err != nil {
			return err
		}
		plain, err := s.readPart(m.row(i))
		if err != nil && r.gap != nil {
			if err := s.passOver(m, i, err); err != nil {
				return err
			}
			r.skipped = true
			if err := r.gap(); err != nil {
				return err
			}
			continue
		}
		if err == nil {
			err = r.part(plain)
		}
		if err != nil {
			return partError(i+1, m, err)
		}
	}
	return ctx.Err()
}

// stop wraps an error of the callback, so that it isn't reported as damage.
type stop struct{ error }

func (s stop) Unwrap() error { return s.error }

func partError(i int, m *Manifest, err error) error {
	var stopped stop
	if errors.As(err, &stopped) {
		return stopped.error
	}
	if errors.Is(err, drivefs.ErrStalled) {
		return explainStall(err)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return node.Errorf(node.Damaged,
			"Bản sao lưu số %[3]d thiếu phần %[1]d/%[2]d. Hãy dùng một bản khác (`vungxa restore --number`), hoặc một bản chép khác của thư mục này.",
			"part %d of %d of backup %d is missing; use another backup (`vungxa restore --number`), or another copy of this directory", i, m.Parts, m.Number)
	}
	return &node.Error{Code: node.Damaged, Err: err, Message: node.Textf(
		"Phần %d/%d của bản sao lưu số %d bị hỏng. Hãy dùng một bản khác (`vungxa restore --number`), hoặc một bản chép khác của thư mục này.",
		"part %d of %d of backup %d is damaged; use another backup (`vungxa restore --number`), or another copy of this directory",
		i, m.Parts, m.Number)}
}

// Present checks that the parts of a backup exist and have the right size, without reading them. It is a quick check
// before starting a restore, so it excuses those that hold only attachments.
func (s *Set) Present(m *Manifest) error {
	for i := range m.Parts {
		row := m.row(i)
		info, err := s.place().Stat(s.partFile(row.name))
		if err == nil && info.Size() != int64(row.sealed) {
			err = errPart
		}
		if err != nil {
			err = s.passOver(m, i, err)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Set) readPart(row part) ([]byte, error) {
	b, err := s.place().ReadFile(s.partFile(row.name))
	if err != nil {
		return nil, err
	}
	return s.openPart(row, b)
}

// reader iterates over items and checks their order.
type reader struct {
	f   func(key, value []byte) error
	gap func() error // unless nil, is called in place of an unreadable part that held only attachments

	last    []byte
	items   uint64
	skipped bool
}

func (r *reader) part(b []byte) error {
	for len(b) > 0 {
		key, value, rest, err := nextItem(b)
		if err != nil {
			return err
		}
		if r.items > 0 && string(key) <= string(r.last) {
			return node.Errorf(node.Damaged, "dữ liệu trong đó sai thứ tự", "its items are out of order")
		}
		r.last, b = append(r.last[:0], key...), rest
		r.items++
		if err := r.f(key, value); err != nil {
			return stop{err}
		}
	}
	return nil
}

// Problem is a defect that a check found in a set of backups.
type Problem struct {
	Number uint64    `json:"number"` // of the backup; 0 for set.key
	Where  string    `json:"where"`
	What   node.Text `json:"what"`
	// OnlyAttachments is set for a part that holds nothing else, so that the rest of the backup can be restored.
	OnlyAttachments bool `json:"only_attachments,omitempty"`
}

// Check reads all parts of a backup and calls found with each problem. It skips the parts in checked, and adds the good
// ones to it; nil checks all.
func (s *Set) Check(ctx context.Context, m *Manifest, checked map[Digest]bool, found func(Problem)) error {
	i, r := 0, reader{f: func(_, _ []byte) error { return nil }}
	whole := true
	for row := range m.rows() {
		i++
		if err := ctx.Err(); err != nil {
			return err
		}
		if checked[row.name] {
			whole = false // its items are not counted again
			continue
		}
		plain, err := s.readPart(row)
		onlyAttachments := err != nil && s.passOver(m, i-1, err) == nil
		if err == nil {
			err = r.part(plain)
		}
		if err != nil {
			whole = false
			what := node.Reason(partError(i, m, err))
			if onlyAttachments {
				what = node.Textf(
					"Phần %d/%d của bản sao lưu số %d bị hỏng hoặc thiếu. Phần này chỉ chứa tệp đính kèm, nên hồ sơ "+
						"vẫn khôi phục được.",
					"part %d of %d of backup %d is damaged or missing. It holds only attachments, so the records "+
						"can still be restored.", i, m.Parts, m.Number)
			}
			where := fmt.Sprintf("%d/%d %s", i, m.Parts, s.shortName(row.name))
			found(Problem{Number: m.Number, Where: where, What: what, OnlyAttachments: onlyAttachments})
			continue
		}
		if checked != nil {
			checked[row.name] = true
		}
	}
	if whole && r.items != m.Items {
		found(Problem{Number: m.Number, What: node.Textf("Bản sao lưu có %d mẩu dữ liệu, phải là %d.",
			"the backup holds %d items and should hold %d", r.items, m.Items)})
	}
	return nil
}

func (s *Set) shortName(name Digest) string {
	text := hex.EncodeToString(name[:4])
	return filepath.Join(dirParts, text[:2], text[2:]+"…")
}

// CheckAll checks every backup of the set, and that each follows the one before.
func (s *Set) CheckAll(ctx context.Context, found func(Problem)) (backups int, err error) {
	numbers, err := s.Manifests()
	if err != nil {
		return 0, err
	}
	if s.keyIsCopy {
		found(Problem{Where: fileKey, What: node.Text{
			VI: "Tệp này bị hỏng hoặc mất. Mỗi bản sao lưu đều giữ một bản sao của nó, nên vẫn khôi phục được.",
			EN: "This file is damaged or missing. Each backup has a copy of it, so they can still be restored.",
		}})
	}
	checked, previousOpens := map[Digest]bool{}, false
	for i, n := range numbers {
		m, err := s.Manifest(n)
		if err != nil {
			previousOpens = false
			found(s.manifestProblem(n, err))
			continue
		}
		if i > 0 && numbers[i-1] != n-1 {
			found(s.manifestProblem(n, node.Errorf(node.Damaged,
				"Bản sao lưu số %d không nối tiếp bản số %d: một bản ở giữa đã mất.",
				"backup %d does not follow backup %d: one between them is lost.", n, numbers[i-1])))
		} else if previousOpens {
			if err := s.checkPrevious(m); err != nil {
				found(s.manifestProblem(n-1, err))
			}
		}
		previousOpens = true
		if err := s.Check(ctx, m, checked, found); err != nil {
			return len(numbers), err
		}
	}
	return len(numbers), nil
}

func (s *Set) manifestProblem(number uint64, err error) Problem {
	return Problem{Number: number, Where: filepath.Base(s.manifestFile(number)), What: node.Reason(err)}
}

// checkPrevious checks that the manifest before m still has the digest that m has noted.
func (s *Set) checkPrevious(m *Manifest) error {
	b, err := s.place().ReadFile(s.manifestFile(m.Number - 1))
	if err != nil {
		return fmt.Errorf("read backup %d: %w", m.Number-1, err)
	}
	if blake3.Sum256(b) != m.Previous {
		return node.Errorf(node.Damaged, "Tệp này đã thay đổi từ khi tạo bản sao lưu số %d: nó bị hỏng hoặc bị thay.",
			"this file has changed since backup %d was made: it is damaged or was replaced.", m.Number)
	}
	return nil
}

// Expire removes all but the newest keep backups (at least one stays), and returns how many unused parts it removed.
func (s *Set) Expire(keep int) (removed int, err error) {
	numbers, err := s.Manifests()
	if err != nil {
		return 0, err
	}
	needed := map[string]bool{}
	old := numbers[:max(0, len(numbers)-max(1, keep))]
	for _, n := range numbers[len(old):] {
		m, err := s.Manifest(n)
		if err != nil {
			return 0, err // what it needs is not known: nothing is removed
		}
		for row := range m.rows() {
			needed[s.partFile(row.name)] = true
		}
	}
	for _, n := range old {
		if err := s.place().Remove(s.manifestFile(n)); err != nil {
			return 0, fmt.Errorf("remove backup %d: %w", n, err)
		}
	}
	return s.removeParts(needed)
}

func (s *Set) removeParts(needed map[string]bool) (removed int, err error) {
	removed, err = drivefs.Get(s.place(), func(step drivefs.Step) (count int, err error) {
		err = step.WalkDir(filepath.Join(s.dir, dirParts), func(name string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || needed[name] || strings.HasPrefix(d.Name(), ".") {
				return err
			}
			count++
			return os.Remove(name)
		})
		return count, err
	})
	if err != nil {
		return removed, fmt.Errorf("remove parts that no backup needs: %w", err)
	}
	return removed, nil
}
