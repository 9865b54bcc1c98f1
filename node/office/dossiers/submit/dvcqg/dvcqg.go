// Package dvcqg is the adapter for the national public service portal (Cổng Dịch vụ công quốc gia). It follows the
// protocol that a published client used in 2020, and has never been tested against the real portal. The file assumes.go
// lists its assumptions.
package dvcqg

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
)

// Adapter returns version 1 of the adapter for the national portal.
func Adapter() *submit.Adapter {
	return &submit.Adapter{
		ID:      "dvcqg-2020/1",
		Title:   node.Text{VI: "Cổng Dịch vụ công quốc gia, giao diện năm 2020", EN: "National public service portal, interface of 2020"},
		Assumes: assumes, Lacks: lacks, Open: open,
	}
}

type object = map[string]any

type session struct{ address, unit, token string }

// reply is any answer of the portal.
type reply struct {
	Code    json.RawMessage `json:"error_code"`
	Message any             `json:"message"`
	Session string          `json:"session"`
	Result  json.RawMessage `json:"result"`
	code    int             // Code as a number; 0 means success
}

func open(ctx context.Context, set submit.Settings) (submit.Authority, error) {
	r, err := post(ctx, set.SignIn, object{"username": set.User, "password": set.Password})
	if err == nil && (r.code != 0 || r.Session == "") {
		err = node.Errorf(node.Unavailable, "Cổng từ chối, error_code %d; hãy xem lại tài khoản và mật khẩu", "refused with error_code %d; check the user and the password", r.code)
	}
	if err != nil {
		return nil, node.Errorf(node.Unavailable, "Không đăng nhập được: %w", "can't sign in: %w", err)
	}
	return session{set.Address, set.Unit, r.Session}, nil
}

func (s session) call(ctx context.Context, service string, body object) (reply, error) {
	body["service"], body["session"], body["madonvi"] = service, s.token, s.unit
	r, err := post(ctx, s.address, body)
	if err != nil {
		err = node.Errorf(node.Unavailable, "%s không có trả lời: %w", "%s got no answer: %w", service, err)
	}
	return r, err
}

// Ask looks a dossier up at the portal, and returns its number there, or "". Only an empty list means it is absent.
func (s session) Ask(ctx context.Context, code string) (string, error) {
	r, err := s.call(ctx, "TraCuuHoSo", object{"mahoso": code})
	if err != nil {
		return "", err
	}
	var found []struct{ MaHoSo string }
	if r.code != 0 || json.Unmarshal(r.Result, &found) != nil || found == nil {
		return "", node.Errorf(node.Unavailable, "TraCuuHoSo, error_code %d: %w", "TraCuuHoSo, error_code %d: %w", r.code, submit.ErrCannotAsk)
	}
	if len(found) == 0 {
		return "", nil
	}
	return cmp.Or(found[0].MaHoSo, code), nil
}

func (s session) Hand(ctx context.Context, d submit.Dossier) (submit.Answer, error) {
	r, err := s.call(ctx, "DongBoHoSoMC", object{"isUpdating": "False", "data": []object{encode(d)}})
	if err != nil || r.code == 0 {
		return submit.Answer{}, err
	}
	said, _ := r.Message.(string)
	return submit.Answer{Refused: true, Reason: fmt.Sprintf("%s (error_code %d)", said, r.code)}, nil
}

const maxReply = 1 << 20

// post makes one request on its own connection and follows no redirect, so that the HTTP client can't repeat it. A
// response without an error_code is an error.
func post(ctx context.Context, address string, body object) (r reply, err error) {
	b, err := json.Marshal(body)
	if err != nil {
		return r, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(b))
	if err != nil {
		return r, err
	}
	request.Header = http.Header{"Content-Type": {"application/json"}, "Accept": {"application/json"}, "Charset": {"utf-8"}}
	request.Close = true
	client := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	answer, err := client.Do(request)
	if failed, ok := errors.AsType[*url.Error](err); ok {
		err = failed.Err // without the address, which may hold a key
	}
	if err != nil {
		return r, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return r, fmt.Errorf("HTTP %d", answer.StatusCode)
	}
	unread := json.NewDecoder(io.LimitReader(answer.Body, maxReply)).Decode(&r)
	if r.code, err = strconv.Atoi(strings.Trim(string(r.Code), `"`)); err != nil || unread != nil { // 0, "0" and "00" were seen
		return r, node.Errorf(node.Unavailable, "không đọc được điều Cổng gửi về", "what came back can't be read")
	}
	return r, nil
}
