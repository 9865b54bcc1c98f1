//go:build integration

package daemon_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAFactThatIsMarkedAsSeenAtOneMemberIsGoneAtTheOther(t *testing.T) {
	t.Parallel()
	dirs, ctx := []string{t.TempDir(), t.TempDir(), t.TempDir()}, t.Context()
	testkit.Must(daemon.FoundProvince(ctx, dirs[0], founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: adminPassword, Passphrase: passphrase, Listen: ownAddress(),
		Practice: true,
	}, restOptions()))
	first, stop := runMember(t, dirs[0])
	invited := testkit.Must(first.Admin().Invite(ctx, members.ChangeRequest{Passphrase: passphrase}))
	joining := members.NewMember{Code: invited.Code, Machine: "Máy hai", Listen: ownAddress()}
	noError(t, members.Join(ctx, dirs[1], joining, restOptions().Rand))
	second, _ := runMember(t, dirs[1])
	whole(t, second)
	stop() // It has reopened its store, so the test starts it again.
	first, _ = runMember(t, dirs[0])
	whole(t, first)

	desk := testkit.Must(first.Province())
	testkit.Must(desk.Certify(province.CertifyOrder{Passphrase: passphrase}))
	testkit.Must(desk.Invite("Lò Thị Mẫu", province.InviteOrder{Communes: []string{"01290"}, Days: 3}))
	testkit.Must(daemon.Found(ctx, dirs[2], officeRequest(), restOptions()))
	office, _ := runMember(t, dirs[2])
	testkit.Must(office.JoinBy(ctx, provincejoin.Request{Code: first.Letter("01290"), Yes: true}))

	officer, year := signIn(t, office), time.Now().Year()+1
	monday := time.Date(year, time.July, 1, 0, 0, 0, 0, time.UTC)
	for monday.Weekday() != time.Monday {
		monday = monday.AddDate(0, 0, 1)
	}
	takeOff := func(day int) {
		values := object{"Ngay": monday.AddDate(0, 0, day).Format(time.DateOnly), "Ten": "Sửa trụ sở"}
		officer.ask("POST", "collections/office_days/records", object{"values": values})
	}
	for day := range 4 {
		takeOff(day)
	}
	const page, fact = "province/offices/01290", "office.attention.0.id office.attention.0.value office.needs"
	here, there, id := signIn(t, first), signIn(t, second), fmt.Sprintf("own-days-off/%d-07", year)
	here.sees("province/offices", "offices.0.attention.0.id", id)
	there.sees(page, fact, id+" | 4 | []")

	there.ask("PUT", page+"/seen", object{"id": id, "value": 4})
	for _, member := range []*browser{here, there} {
		member.sees(page, "office.attention.0.topic", "office") // The open checklist comes next.
	}
	takeOff(4)
	here.sees(page, fact, id+" | 5 | []")
}
