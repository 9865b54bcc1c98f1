package portal_test

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
)

const inPerson, online, byPost = "1", "2", "3"

func (m *machine) sayUsual(channel string) {
	m.t.Helper()
	testkit.Check(m.t, m.SetUsualChannel(m.t.Context(), m.systems()[0].ID, channel))
}

func (m *machine) wantChannels(what string, want ...string) {
	m.t.Helper()
	if got := m.column("KenhThucHien"); !slices.Equal(got, want) {
		m.t.Errorf("%s: got the channels %v, want %v", what, got, want)
	}
}

func (m *machine) dropWithChannel(word string) {
	const head = "Mã hồ sơ,Chủ hồ sơ,Thủ tục,Ngày tiếp nhận,Trạng thái,Hẹn trả,Ngày kết thúc,Hình thức nộp\n"
	m.apply(m.read(head+finished+","+word+"\n"), nil)
}

const none = "<nil>"

func TestTheUsualChannelHoldsForEarlierAndLaterListsUntilItIsTakenBack(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(returned)
	want(t, "dossiers without a channel", m.systems()[0].NoChannel, 1)
	m.sayUsual(online)
	m.wantChannels("a dossier that was handed over before", online)
	want(t, "the next list", m.drop(returned, mai), "1 added, 0 updated")
	m.wantChannels("the next list", online, online)
	want(t, "dossiers without a channel", m.systems()[0].NoChannel, 0)
	m.sayUsual(inPerson)
	m.wantChannels("a corrected answer", inPerson, inPerson)
	m.sayUsual("")
	m.wantChannels("no answer", none, none)
	want(t, "a wrong code", node.CodeOf(m.SetUsualChannel(t.Context(), m.systems()[0].ID, "9")), node.Invalid)
	want(t, "a wrong source", node.CodeOf(m.SetUsualChannel(t.Context(), "other", online)), node.NotFound)
}

func TestAnOfficersChannelWinsOverTheUsualOne(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(working)
	m.sayUsual(online)
	m.Edit("dossiers", m.only().ID, map[string]any{"KenhThucHien": byPost})
	m.sayUsual(inPerson)
	m.wantChannels("after a new answer", byPost)
}

func TestAListsChannelWinsOverTheUsualOne(t *testing.T) {
	for word, code := range map[string]string{"Bưu chính": byPost, "Trực tuyến": online} {
		t.Run(word, func(t *testing.T) {
			m, _, _ := newMachines(t)
			m.drop(finished)
			m.sayUsual(online)
			m.dropWithChannel(word)
			m.sayUsual(inPerson)
			m.wantChannels("after a new answer", code)
		})
	}
}

func TestAUsualChannelHoldsOnlyForItsSource(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(working)
	m.sayUsual(online)
	m.apply(testkit.Must(m.Plan(t.Context(), []byte(ministry), map[string]bool{"H04.1": true})), nil)
	want(t, "sources", len(m.systems()), 2)
	m.wantChannels("with a second source", online, none)
}

func TestMachinesThatWereApartAgreeOnTheUsualChannelAfterTheNextList(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.drop(working)
	sync()
	box.sayUsual(online)
	laptop.drop(working, mai)
	sync()
	want(t, "the answer after the other machine's import", laptop.systems()[0].Channel, online)
	box.sayUsual(byPost)
	laptop.sayUsual(inPerson)
	sync()
	box.drop(working, mai)
	sync()
	usual := box.systems()[0].Channel
	box.wantChannels("the box", usual, usual)
	laptop.wantChannels("the laptop", usual, usual)
}

func TestAUsualChannelThatWasTakenBackLeavesWhatAnotherMachineImportedMeanwhile(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.drop(working)
	box.sayUsual(online)
	sync()
	box.sayUsual("")
	laptop.drop(working, mai)
	sync()
	box.drop(working, mai)
	box.wantChannels("after the next list", none, none)
}

func TestALaterUsualChannelKeepsTheChannelThatAnotherMachineHasLearned(t *testing.T) {
	for name, learn := range map[string]func(*machine){
		"from an officer": func(m *machine) { m.Edit("dossiers", m.only().ID, map[string]any{"KenhThucHien": byPost}) },
		"from a list":     func(m *machine) { m.dropWithChannel("Bưu chính") },
	} {
		t.Run(name, func(t *testing.T) {
			box, laptop, sync := newMachines(t)
			box.drop(finished)
			sync()
			learn(laptop)
			box.Clock.Shift(time.Minute)
			box.sayUsual(online)
			sync()
			box.wantChannels("the box", byPost)
			laptop.wantChannels("the laptop", byPost)
			box.sayUsual(inPerson)
			box.wantChannels("after a new answer", byPost)
		})
	}
}
