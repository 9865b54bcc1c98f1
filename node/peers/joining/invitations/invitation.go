package invitations

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/sync/join"
)

// Invitation lets one office join. Its code is kept, since the letter may be printed again.
type Invitation struct {
	Code      string `json:"code"`
	Commune   string `json:"commune"` // its code in the national list
	By        string `json:"by"`      // who has made it
	MadeMS    int64  `json:"made_ms"`
	UntilMS   int64  `json:"until_ms"`
	Cancelled bool   `json:"cancelled,omitempty"` // another one took its place
	Used      *Used  `json:"used,omitempty"`      // nil: nobody has come with it yet
	Others    uint   `json:"others,omitempty"`    // how often another office tried it afterwards
	Expired   bool   `json:"expired,omitempty"`   // it has ended unused, whatever the date is now
}

// Used describes the office that has used an invitation, and has joined or waits to be certified.
type Used struct {
	Machine      string   `json:"machine"` // the requesting machine's name, from its certificate
	AskedMS      int64    `json:"asked_ms"`
	JoinedMS     int64    `json:"joined_ms,omitempty"` // 0 while it waits
	Key          []byte   `json:"key"`                 // of the office
	Certificates [][]byte `json:"certificates"`        // of its machines
	Certificate  []byte   `json:"certificate,omitempty"`
	// Admission is the certificate of the admission key that has signed Certificate, or nil for the province's own key.
	Admission []byte `json:"admission,omitempty"`
}

// clockSlack is how far a clock may be off before that is reported.
const clockSlack = 24 * time.Hour

// admit returns an error if an office may not join with this invitation.
func (i *Invitation) admit(o office, now time.Time) error {
	day := func(ms int64) string { return time.UnixMilli(ms).In(deadline.Vietnam).Format("02/01/2006") }
	if i.Used != nil && string(i.Used.Key) == string(o.Key) && !i.Cancelled {
		return nil // it may come back for the answer at any time
	}
	for _, reason := range []struct {
		holds  bool
		refuse *node.Error
	}{
		{i.Used != nil && string(i.Used.Key) != string(o.Key), level.Errorf(node.Conflict,
			"Thư mời này đã được một {văn phòng} khác dùng. Nếu đó không phải là {văn phòng} của bạn, hãy gọi ngay "+
				"cho {tỉnh}: có thể ai đó đã chép mã. {Tỉnh} sẽ gửi thư mời mới.",
			"another {office} has used this invitation already; if that wasn't yours, call the {province} at once: "+
				"somebody may have copied the code. The {province} sends a new one")},
		{i.Cancelled, level.Errorf(node.Conflict,
			"{Tỉnh} đã thay thư mời này bằng một thư mới. Hãy dùng mã trong thư mới nhất, hoặc gọi {tỉnh}.",
			"the {province} has replaced this invitation; use the code of the newest letter, or call the {province}")},
		{now.Add(clockSlack).Before(time.UnixMilli(i.MadeMS)), level.Errorf(node.Unavailable,
			"Máy chủ của {tỉnh} đang chạy sai ngày (%s). Hãy gọi {tỉnh} chỉnh lại ngày giờ ở đó, rồi thử lại.",
			"the {province}'s server has the wrong date (%s); call the {province} to set it, then try again",
			day(now.UnixMilli()))},
		{i.Expired || now.After(time.UnixMilli(i.UntilMS)), level.Errorf(node.Conflict,
			"Thư mời này đã hết hạn ngày %s. Hãy xin {tỉnh} thư mời mới.",
			"this invitation ended on %s; ask the {province} for a new one", day(i.UntilMS))},
		{!o.certifiesOnly(i.Commune), level.Errorf(node.Forbidden,
			"Thư mời này là của %s, còn {văn phòng} này là %s. Hãy dùng đúng thư gửi cho cơ quan mình.",
			"this invitation is for %s, and this {office} is that of %s; use the letter that was sent to your "+
				"own {office}", nameOf(i.Commune), o.Name)},
	} {
		if reason.holds {
			return reason.refuse
		}
	}
	return nil
}

// certifiesOnly reports whether the office's key is limited to this one commune.
func (o office) certifiesOnly(commune string) bool {
	return len(o.Scopes) == 1 && string(o.Scopes[0]) == "c/"+commune
}

// nameOf returns the name of the commune with a code.
func nameOf(code string) string {
	if c, ok := places.Member(code); ok {
		return c.Name
	}
	return code
}

func (i *Invitation) code() (join.Code, error) { return join.ParseCode(i.Code) }

func readInvitation(b []byte) (*Invitation, error) {
	i := &Invitation{}
	if err := json.Unmarshal(b, i); err != nil {
		return nil, fmt.Errorf("read an invitation: %w", err)
	}
	return i, nil
}
