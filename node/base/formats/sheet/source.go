package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"filippo.io/age"

	"github.com/vungxa/vungxa/internal/agekey"
)

// Opener opens a file at its beginning. It is called several times.
type Opener func() (io.ReadCloser, error)

func (open Opener) read(use func(io.Reader) error) error {
	file, err := open()
	if err != nil {
		return err
	}
	defer file.Close()
	return use(file)
}

// File opens a regular file by its path. Anything else can't be read twice and is refused.
func File(path string) Opener {
	return func() (io.ReadCloser, error) {
		info, err := os.Stat(path)
		switch {
		case errors.Is(err, os.ErrNotExist):
			return nil, refuse("không có tệp %s; hãy xem lại đường dẫn", "there is no file %s; check the path", path)
		case err != nil:
			return nil, err
		case info.IsDir():
			return nil, refuse("%s là một thư mục; hãy nêu tên một tệp trong đó", "%s is a directory; name a file in it", path)
		case !info.Mode().IsRegular():
			return nil, refuse("%s không phải tệp thường; hãy lưu dữ liệu thành tệp rồi nhập", "%s isn't a regular file; save the data as a file first", path)
		}
		return os.Open(path)
	}
}

// Bytes opens a file that is in memory.
func Bytes(content []byte) Opener { return openerAt(bytes.NewReader(content), int64(len(content))) }

type section struct{ *io.SectionReader }

func (section) Close() error { return nil }

func openerAt(r io.ReaderAt, size int64) Opener {
	return func() (io.ReadCloser, error) { return section{io.NewSectionReader(r, 0, size)}, nil }
}

// Spool makes an upload readable several times until discard is called. It is stored in a temporary file, encrypted
// with a key that never leaves memory, so a crash leaves nothing readable.
func Spool(upload io.Reader) (open Opener, discard func(), err error) {
	file, err := os.CreateTemp("", "vungxa-upload-")
	if err != nil {
		return nil, nil, fmt.Errorf("keep the upload: %w", err)
	}
	unlinked := os.Remove(file.Name()) == nil // Windows can't while it is open
	discard = func() {
		if _ = file.Close(); !unlinked {
			_ = os.Remove(file.Name())
		}
	}
	if open, err = seal(file, upload); err != nil {
		discard()
		return nil, nil, fmt.Errorf("keep the upload: %w", err)
	}
	return open, discard, nil
}

func seal(file *os.File, upload io.Reader) (Opener, error) {
	key, err := agekey.Generate()
	if err != nil {
		return nil, err
	}
	w, err := age.Encrypt(file, key.Recipient())
	if err != nil {
		return nil, err
	}
	n, err := io.Copy(w, io.LimitReader(upload, MaxUpload+1))
	if err := errors.Join(err, w.Close()); err != nil {
		return nil, err
	}
	if n > MaxUpload {
		return nil, ErrTooLarge
	}
	written, err := file.Seek(0, io.SeekCurrent)
	if err != nil {
		return nil, err
	}
	plain, size, err := age.DecryptReaderAt(file, written, key)
	return openerAt(plain, size), err
}
