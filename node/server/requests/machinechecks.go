package requests

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
)

// This file runs the checks that a province asks for. Their answers leave the office, so they consist of fixed
// sentences and numbers: no name, path, record or error's text.

const (
	resultOK      = "ok"
	resultWarning = "warning"
	resultFailed  = "failed"
)

func finding(id, result, vi, en string, args ...any) CheckFinding {
	return CheckFinding{ID: id, Result: result, Finding: node.Textf(vi, en, args...)}
}

// check runs one kind of check. A failure is an answer too, because a damaged machine needs help most.
func (m machine) check(ctx context.Context, kind string) (found []CheckFinding) {
	var err error
	switch kind {
	case Doctor:
		found = m.doctor(ctx)
	case Verify:
		found, err = m.verify(ctx)
	case Files:
		found, err = m.recoverFiles(ctx)
	}
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		m.cfg.Log.Warn("the check that the province asked for has failed", "task", kind, "error", err)
		found = slices.Insert(found, 0, finding(kind, resultFailed,
			"Không kiểm tra được hết. Nhật ký máy có ghi loại lỗi.",
			"The check couldn't be finished. The machine's log has the kind of error."))
	}
	m.of.SendHeartbeat() // It tells of damage even if that keeps the answer from being saved.
	return found
}

func (m machine) doctor(ctx context.Context) []CheckFinding {
	if problems := m.of.Doctor(ctx); len(problems) > 0 {
		return problems
	}
	return []CheckFinding{finding(Doctor, resultOK, "Không thấy trục trặc nào.", "No problem was found.")}
}

// verifyGroups are the sentences for the findings of a verification, by their part, or by their part and kind.
var verifyGroups = map[string]struct {
	result       string
	what, advice node.Text
}{
	"store": {resultFailed,
		node.Text{VI: "Số chỗ hỏng trong kho dữ liệu", EN: "Damaged places in the store"}, repair},
	"records": {resultFailed,
		node.Text{VI: "Số lỗi trong hồ sơ và mục lục", EN: "Faults in records and indexes"}, repair},
	"certificates": {resultFailed,
		node.Text{VI: "Số tệp chứng thư bị mất hoặc hỏng", EN: "Missing or damaged certificates"}, repairFromBackup},
	"attachments": {resultFailed,
		node.Text{VI: "Số tệp đính kèm bị hỏng", EN: "Damaged attachments"}, repairFromBackup},
	"attachments/missing": {resultFailed, node.Text{VI: "Số tệp đính kèm bị thiếu", EN: "Missing attachments"},
		node.Text{VI: "Hãy yêu cầu máy lấy lại tệp bị mất.", EN: "Ask the machine to get its lost files back."}},
	"attachments/foreign": {resultWarning,
		node.Text{VI: "Số tệp lạ nằm giữa các tệp đính kèm", EN: "Foreign files among the attachments"}, verifyThere},
	"attachments/unknown": {resultWarning,
		node.Text{VI: "Số phần đính kèm chưa kiểm tra được", EN: "Unchecked parts of the attachments"}, repair},
	"erasure": {resultWarning,
		node.Text{VI: "Số lệnh xóa chưa thực hiện trọn vẹn", EN: "Erasures that aren't complete"}, verifyThere},
	"other": {resultFailed, node.Text{VI: "Số lỗi khác", EN: "Other faults"}, verifyThere},
}

var (
	repair = node.Text{
		VI: "Nhờ xã dừng chương trình rồi chạy vungxa repair.",
		EN: "Have the office stop the node and run vungxa repair.",
	}
	repairFromBackup = node.Text{
		VI: "Nhờ xã dừng chương trình rồi chạy vungxa repair --from BẢN_SAO_LƯU.",
		EN: "Have the office stop the node and run vungxa repair --from BACKUP.",
	}
	verifyThere = node.Text{
		VI: "Lệnh vungxa verify ở máy đó cho biết chi tiết.", EN: "vungxa verify on that machine has the details.",
	}
)

func (m machine) verify(ctx context.Context) (found []CheckFinding, err error) {
	counts := map[string]int{}
	verified, err := m.of.Verify(ctx, func(f recovery.Finding) error {
		for _, group := range []string{f.Part + "/" + f.Kind, f.Part, "other"} {
			if _, known := verifyGroups[group]; known {
				counts[group]++
				break
			}
		}
		return nil
	})
	for _, id := range slices.Sorted(maps.Keys(counts)) {
		group := verifyGroups[id]
		one := finding(id, group.result, "%s: %d.", "%s: %d.", group.what, counts[id])
		one.Advice = &group.advice
		found = append(found, one)
	}
	slices.SortStableFunc(found, func(a, b CheckFinding) int { return cmp.Compare(a.Result, b.Result) })
	if err == nil && len(found) == 0 {
		found = append(found, finding(Verify, resultOK,
			"Dữ liệu nguyên vẹn. Đã đọc %d lần lưu và %d tệp đính kèm.",
			"The data are sound. Saves read: %d. Attachments read: %d.", verified.Entries, verified.Attached))
	}
	return found, err
}

func (m machine) recoverFiles(ctx context.Context) (found []CheckFinding, err error) {
	lost, restored, err := m.of.RecoverFiles(ctx)
	if lost > restored {
		missing := finding(Files, resultWarning,
			"Còn thiếu %d tệp. Máy đang xin lại từ các máy khác của xã và từ tỉnh.",
			"Files that are still missing: %d. The machine asks the office's other machines and the province for them.",
			lost-restored)
		missing.Advice = &node.Text{
			VI: "Nếu trang Các xã vẫn báo mất tệp, hãy nhờ xã cắm ổ sao lưu " +
				"và xem mục cách ly của phần mềm diệt vi-rút.",
			EN: "If Communes goes on naming lost files, have the office connect its backup drive and look in the " +
				"antivirus program's quarantine.",
		}
		found = append(found, missing)
	}
	if restored > 0 {
		found = append(found, finding(Files, resultOK,
			"Đã lấy lại %d tệp từ bản sao lưu.", "Files that were restored from a backup: %d.", restored))
	}
	if err == nil && lost == 0 {
		found = append(found, finding(Files, resultOK,
			"Không có tệp nào cần lấy lại.", "There is no file to get back."))
	}
	return found, err
}
