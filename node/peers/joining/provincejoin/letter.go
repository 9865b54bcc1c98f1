package provincejoin

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
)

// A machine that has no office yet asks the province whom its letter is for. It sends the inquiry in place of a
// request, over the channel that the letter's code has opened. An older server hangs up.
const (
	inquiry        = "vungxa letter 1"
	inquiryTimeout = 30 * time.Second
)

// addressee is the province's answer to the inquiry, as JSON.
type addressee struct {
	Commune string `json:"commune,omitempty"`
	Problem string `json:"problem,omitempty"` // why the letter can't be used: a key of letterProblems
}

var letterProblems = map[string]error{
	"replaced": level.Errorf(node.Conflict,
		"{Tỉnh} đã thay thư mời này bằng một thư mới. Hãy dùng mã trong thư mới nhất, hoặc gọi {tỉnh}.",
		"the {province} has replaced this invitation; use the code of the newest letter, or call the {province}"),
	"used": level.Errorf(node.Conflict,
		"Thư mời này đã được dùng. Nếu văn phòng đã có máy chính, hãy thêm máy này vào văn phòng đó. Nếu chưa, "+
			"hãy gọi ngay cho {tỉnh}: có thể ai đó đã chép mã.",
		"this invitation has been used. If your office has a main machine, add this machine to it. If not, call the "+
			"{province} at once: somebody may have copied the code"),
	"expired": level.Errorf(node.Conflict, "Thư mời này đã hết hạn. Hãy xin {tỉnh} thư mời mới.",
		"this invitation has expired; ask the {province} for a new one"),
}

// CommuneOf asks the province which commune a letter is for. It returns an error if the letter is mistyped or can't be
// used, and "" if the province can't be reached or is too old to say.
func CommuneOf(ctx context.Context, letter string) (string, error) {
	return communeOf(ctx, letter, exchangeWith(connections.Settings{}))
}

func communeOf(ctx context.Context, letter string, exchange exchangeFunc) (string, error) {
	if _, _, err := ParseLetter(letter); err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(ctx, inquiryTimeout)
	defer cancel()
	encoded, _, err := tryAddresses(ctx, letter, []byte(inquiry), exchange)
	var answer addressee
	if err != nil || json.Unmarshal(encoded, &answer) != nil {
		if refusal := channelRefusal(err); refusal != errNotProvince { // That may be a Wi-Fi network's sign-in page.
			return "", refusal
		}
		return "", nil
	}
	return answer.Commune, letterProblems[answer.Problem]
}

// Answer is the province's reply to whatever the holder of the letter with an ID has sent: the inquiry, or a request.
func Answer(desk *invitations.Desk, id [4]byte, message []byte) ([]byte, error) {
	if string(message) != inquiry {
		answer, _, err := desk.Answer(message)
		return answer, err
	}
	communes, err := desk.List()
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(communes, func(s invitations.Standing) bool {
		return s.Newest != nil && bytes.HasPrefix([]byte(s.Newest.Code), id[:])
	})
	var answer addressee
	switch {
	case i < 0:
		answer.Problem = "replaced"
	case communes[i].Newest.Used != nil:
		answer.Problem = "used"
	case communes[i].Newest.Expired, desk.Now().UnixMilli() > communes[i].Newest.UntilMS:
		answer.Problem = "expired"
	default:
		answer.Commune = communes[i].Code
	}
	return json.Marshal(answer)
}

// FoundedBy stores the letter with which an office is being founded, so that its node asks to join when it runs. The
// office has no records to give away yet, so the letter counts as its consent.
func FoundedBy(items Items, letter string, now time.Time) error {
	if _, _, err := ParseLetter(letter); err != nil {
		return err
	}
	// With a reason to wait, a later refusal is kept for the page to show.
	why := node.Text{VI: "Đang gọi máy chủ của tỉnh.", EN: "Calling the province's server."}
	return save(items, itemPending, &pending{Code: letter, SinceMS: now.UnixMilli(), Why: why, Confirmed: true})
}
