package downlink_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/testkit"
)

var notices = fields.Declare[struct {
	fields.Collection
	Batch     fields.Text   `field:"Dot"`
	Kind      fields.Text   `field:"Loai"`
	Title     fields.Text   `field:"Ten"`
	Withdrawn fields.Flag   `field:"DaRut"`
	TakenMS   fields.Number `field:"NhanLuc"`
}]("rollout_news", "roadmap")

var communes = []string{"00001", "00002", "00003"}

func notice(title string, to ...string) downlink.Broadcast {
	b := downlink.Broadcast{
		Collection: notices.Collection, IDField: notices.Batch, Officer: "lan", Content: title,
		Closed: func(copies []engine.Placed, _ bool) bool {
			return downlink.WithdrawalBegun(copies, notices.Withdrawn)
		},
		Copy: func(crdt.Scope, map[string]any) ([]fields.Value, error) {
			return []fields.Value{notices.Kind.Set("rule"), notices.Title.Set(title)}, nil
		},
	}
	for _, code := range to {
		b.To = append(b.To, downlink.ScopeOf(code))
	}
	return b
}

// copiesOfEach returns how many copies each message has.
func copiesOfEach(province *testkit.Node) (counts []int) {
	for _, copies := range downlink.Group(testkit.Must(notices.List(province)), notices.Batch.Get) {
		counts = append(counts, len(copies))
	}
	return counts
}

func TestAnInterruptedBroadcastResumesAfterARestart(t *testing.T) {
	for committed := range len(communes) {
		province := testkit.NewWorld(t).Province(communes...)
		province.FailAfter(committed)
		_, err := notice("Họp", communes...).Send(t.Context(), province, province.SaveIn)
		if !errors.Is(err, testkit.ErrInterrupted) {
			t.Fatalf("after %d copies: got the error %v", committed, err)
		}
		if told := strings.Contains(err.Error(), fmt.Sprint(committed, " of 3")); told != (committed > 0) {
			t.Errorf("after %d copies the officer is told: %v", committed, err)
		}

		province.Restart()
		retry := notice("Họp", "00003", "00001", "00002", "00001") // Order and repetition don't matter.
		testkit.Must(retry.Send(t.Context(), province, province.SaveIn))
		testkit.Equal(t, "copies", copiesOfEach(province), "[3]")
		testkit.Equal(t, "commits", testkit.Must(province.Applied()), 3)
	}
}

func TestABroadcastWhoseAnswerWasLostSucceeds(t *testing.T) {
	province := testkit.NewWorld(t).Province(communes...)
	province.FailAfter(len(communes))
	first := testkit.Must(notice("Họp", communes...).Send(t.Context(), province, province.SaveIn))
	second := testkit.Must(notice("Họp", communes...).Send(t.Context(), province, province.SaveIn))
	testkit.Equal(t, "the repeat's ID", second, first)
	testkit.Equal(t, "copies", copiesOfEach(province), "[3]")
}

func TestOverlappingBroadcastsWriteOneCopyForEachCommune(t *testing.T) {
	province := testkit.NewWorld(t).Province(communes...)
	slow := notice("Họp", communes...)
	copyFor := slow.Copy
	slow.Copy = func(to crdt.Scope, earlier map[string]any) ([]fields.Value, error) {
		testkit.Must(notice("Họp", communes...).Send(t.Context(), province, province.SaveIn))
		return copyFor(to, earlier)
	}
	testkit.Must(slow.Send(t.Context(), province, province.SaveIn))
	testkit.Equal(t, "copies", copiesOfEach(province), "[3]")
}

func TestOtherContentOtherRecipientsOrAWithdrawalBeginANewMessage(t *testing.T) {
	province := testkit.NewWorld(t).Province(communes...)
	send := func(b downlink.Broadcast) { testkit.Must(b.Send(t.Context(), province, province.SaveIn)) }
	send(notice("Họp", "00001"))
	sent := testkit.Must(notices.List(province))
	testkit.Check(t, downlink.Withdraw(t.Context(), notices, province.SaveIn, "lan", sent, notices.Withdrawn.Set(true)))
	send(notice("Họp", "00001"))
	send(notice("Họp", "00002"))
	send(notice("Nghỉ", "00001"))
	testkit.Equal(t, "copies", copiesOfEach(province), "[1 1 1 1]")
}

func TestAnInterruptedWithdrawalCountsOnlyOnceItIsRepeated(t *testing.T) {
	province := testkit.NewWorld(t).Province(communes...)
	testkit.Must(notice("Họp", communes...).Send(t.Context(), province, province.SaveIn))
	copies := func() []engine.Placed { return testkit.Must(notices.List(province)) }
	withdraw := func() error {
		return downlink.Withdraw(t.Context(), notices, province.SaveIn, "lan", copies(), notices.Withdrawn.Set(true))
	}
	province.FailAfter(1)
	testkit.Equal(t, "the first attempt", withdraw(), testkit.ErrInterrupted)
	testkit.Equal(t, "begun", downlink.WithdrawalBegun(copies(), notices.Withdrawn), true)
	testkit.Equal(t, "withdrawn half way", downlink.Withdrawn(copies(), notices.Withdrawn), false)
	province.Restart()
	testkit.Check(t, withdraw())
	testkit.Equal(t, "withdrawn", downlink.Withdrawn(copies(), notices.Withdrawn), true)
}

func TestACopyArrivesWithItsReceiptAndIsQueuedAgainWhenAmended(t *testing.T) {
	w := testkit.NewWorld(t)
	province, box := w.Province(communes...), w.Box("00001")
	testkit.Must(notice("Họp", "00001").Send(t.Context(), province, province.SaveIn))
	record := func() engine.Placed { return testkit.Must(notices.List(province))[0] }

	w.Push(province, box)
	testkit.Equal(t, "without a receipt", downlink.StatusOf(record(), false), downlink.Queued)
	testkit.Equal(t, "with an answer but no receipt", downlink.StatusOf(record(), true), downlink.Answered)
	w.Sync(province, box)
	testkit.Equal(t, "with a receipt", downlink.StatusOf(record(), false), downlink.Arrived)
	testkit.Check(t, downlink.Amend(t.Context(), notices, province.SaveIn, "lan", []engine.Placed{record()},
		notices.Title.Set("B")))
	testkit.Equal(t, "amended", downlink.StatusOf(record(), false), downlink.Queued)
}

func TestARecordThatAnOfficeSignedInTheProvincesNameIsIgnored(t *testing.T) {
	w := testkit.NewWorld(t)
	province, box, impostor := w.Province(communes...), w.Box(communes[0]), w.Impostor(communes[0])
	testkit.Must(notice("genuine", communes[0]).Send(t.Context(), province, province.SaveIn))
	testkit.Must(notice("forged", communes[0]).Send(t.Context(), impostor, impostor.SaveIn))
	w.Push(impostor, box)
	w.Sync(box, province)
	for _, n := range []*testkit.Node{province, box} {
		var titles []string
		for _, record := range testkit.Must(notices.List(n)) {
			titles = append(titles, notices.Title.Get(record.Values))
		}
		testkit.Check(t, n.Each("rollout_news", func(values map[string]any) error { // as rules are read
			titles = append(titles, notices.Title.Get(values))
			return nil
		}))
		testkit.Equal(t, "the records that are stored", len(n.All("rollout_news")), 2)
		testkit.Equal(t, "those that count", titles, []string{"genuine", "genuine"})
	}
}
