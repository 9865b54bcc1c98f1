package auth

import "context"

// Confirm checks the password of the session's officer again, before something that can't be
// undone.
func (a *Auth) Confirm(ctx context.Context, s *Session, password string) error {
	user := mark{byUser, s.Officer.ID}
	hash, err := a.tryPassword([]mark{user}, s.Officer.ID)
	if err != nil {
		return err
	}
	var ok bool
	shared := a.UsesShared(s)
	if shared {
		ok, err = a.isShared(ctx, s.Officer, password)
	} else {
		ok, err = a.verify(ctx, hash, password)
	}
	switch {
	case err != nil:
		a.undo(user)
		return err
	case hash == "" && !shared:
		a.undo(user)
		return fieldError("password", "Bạn chưa đặt mật khẩu. Hãy bấm vào tên mình, chọn Đặt mật khẩu rồi làm lại.", "You have no password yet. Set one in the settings, then try again.")
	case !ok:
		return fieldError("password", "Mật khẩu không đúng.", "The password is wrong.")
	}
	a.undo(user)
	return nil
}
