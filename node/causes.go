package node

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"syscall"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/osfile"
)

// causes translates the most common errors of the operating system and of Go into Vietnamese. The first match wins.
var causes = []struct {
	is   error
	says string
}{
	{fs.ErrPermission, "không có quyền"},
	{fs.ErrNotExist, "không có ở đó"},
	{fs.ErrExist, "đã có"},
	{syscall.ENOSPC, "đĩa đã hết chỗ"},
	{syscall.EROFS, "đĩa chỉ cho đọc"},
	{syscall.EIO, "đĩa không đọc hoặc không ghi được"},
	{syscall.EBUSY, "đang có chương trình khác dùng"},
	{syscall.EISDIR, "là một thư mục"},
	{syscall.ENOTDIR, "không phải thư mục"},
	{syscall.ECONNREFUSED, "không ai nhận kết nối"},
	{syscall.EADDRINUSE, "cổng đang có chương trình khác dùng"},
	{drivefs.ErrStalled, "ổ đĩa không trả lời"},
	{context.Canceled, "đã bị dừng"},
	{context.DeadlineExceeded, "quá lâu không xong"},
	{io.ErrUnexpectedEOF, "bị cắt cụt"},
}

// vietnamese returns the Vietnamese message of an Error in err's chain, or translates a system error and names its
// file. An error without a translation keeps its own text.
func vietnamese(err error) string {
	if e := (*Error)(nil); errors.As(err, &e) {
		return e.in(func(t Text) string { return t.VI })
	}
	where := ""
	if p := (*fs.PathError)(nil); errors.As(err, &p) {
		where, err = p.Path+": ", p.Err
	} else if l := (*os.LinkError)(nil); errors.As(err, &l) {
		where, err = l.New+": ", l.Err
	}
	for _, c := range causes {
		if osfile.IsError(err, c.is) {
			return where + c.says
		}
	}
	return where + err.Error()
}

// spoken wraps an error so that it prints in Vietnamese.
type spoken struct{ error }

func (s spoken) Error() string { return vietnamese(s.error) }
