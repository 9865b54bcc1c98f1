package setup

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
)

var errOtherDocument = node.Errorf(node.Conflict,
	"Tài liệu đã in không còn dùng được, vì chương trình đã khởi động lại. Hãy hủy nó, tải lại trang và in lại.",
	"the printed document is void, because the program has restarted; destroy it, reload the page and print again")

// SafeDocument returns the document for the safe of the server that is about to be founded.
func (w *Wizard) SafeDocument(province string) (document SafeDocument, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.safe == nil {
		if w.safe, err = founding.NewSafe(w.cfg.Founding.Rand); err != nil {
			return document, err
		}
	}
	html, err := w.safe.Document(province, w.cfg.Founding.Now())
	return SafeDocument{HTML: string(html), Code: w.safe.Sheet}, err
}

// FoundProvince creates a province's server, and returns its first administrator's handle. It goes on
// even if the browser disconnects.
func (w *Wizard) FoundProvince(ctx context.Context, f ProvinceFounding) (officer string, err error) {
	if err := w.checkSheet(f.Sheet, f.Backups); err != nil {
		return "", err
	}
	request := founding.ProvinceRequest{
		Province: f.Province, Officer: f.Officer.Name, Password: f.Officer.Password, Passphrase: f.Passphrase,
		HTTP: w.cfg.Page, Practice: w.cfg.Practice,
	}
	if request.Sheet, err = w.begin(f.Sheet); err != nil {
		return "", err
	}
	if f.Passphrase == "" {
		err = w.useDocument(f.Sheet, &request)
	}
	if err == nil {
		cfg := w.withFirstSteps(Founding{Backups: f.Backups})
		officer, err = founding.Province(context.WithoutCancel(ctx), cfg, request)
	}
	w.finish(err == nil)
	return officer, err
}

// useDocument completes a request with the secrets of the document whose recovery code was typed back.
func (w *Wizard) useDocument(typed *protection.RecoverySheet, request *founding.ProvinceRequest) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if typed == nil {
		return node.Errorf(node.Invalid, "Cần câu mật khẩu, hoặc mã khôi phục trên tài liệu cất két.",
			"a passphrase is needed, or the recovery code on the document for the safe")
	}
	if w.safe == nil || typed.Code != w.safe.Sheet {
		return errOtherDocument
	}
	return w.safe.Complete(request)
}
