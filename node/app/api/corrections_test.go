package api

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestHistoryShowsCorrectionsAndRefundsWithTheirReasons(t *testing.T) {
	o := staffed(t)
	clerk, received := o.signIn("clerk"), o.Now()
	r := clerk.put("dossiers", fieldValues{"MaTTHC": "1.001193", "ChuHoSo": "A", "Phi": 8000, "NgayThuPhi": received})
	send := func(method, path string, body fieldValues) *answer {
		body["version"] = clerk.ask("GET", r.path(), nil).json["version"]
		return clerk.ask(method, r.path()+path, body)
	}
	type told struct {
		Corrects []string
		Booking  savedBooking
		Reason   string
	}
	expect := func(want told) {
		t.Helper()
		var history struct{ Saves []told }
		clerk.ask("GET", r.path()+"/history", nil).is(200).read(&history)
		testkit.Equal(t, "the last save", history.Saves[0], want)
	}
	o.pass(5 * time.Minute)
	clerk.press(r, "finish", nil).is(200)
	expect(told{})

	moved := fieldValues{"values": fieldValues{"NgayKetThucXuLy": received}}
	for path, method := range map[string]string{"": "PATCH", "/moves/hand-over": "POST"} {
		testkit.Equal(t, "a reason is asked", send(method, path, moved).problem(node.Invalid)["reason"] != "", true)
	}
	moved["reason"] = "Theo bản giấy"
	send("POST", "/moves/hand-over", moved).is(200)
	expect(told{Corrects: []string{"NgayKetThucXuLy"}, Reason: "Theo bản giấy"})

	send("PATCH", "", fieldValues{"values": fieldValues{"NgayThuPhi": o.Now()}}).is(200)
	expect(told{Corrects: []string{"NgayThuPhi"}})

	send("POST", "/refunds", fieldValues{"amount": 3000, "reason": "Thu thừa"}).is(200)
	expect(told{Booking: savedBooking{Refund: 3000}, Reason: "Thu thừa"})

	send("PATCH", "", fieldValues{"values": fieldValues{"TrangThaiHoSo": "4"}}).is(200)
	expect(told{})
}
