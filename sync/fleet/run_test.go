package fleet

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// equal compares two values by how they print.
func equal(t *testing.T, what string, got, want any) {
	t.Helper()
	if fmt.Sprintf("%+v", got) != fmt.Sprintf("%+v", want) {
		t.Errorf("%s: got %+v, want %+v", what, got, want)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// fields is a heartbeat as FORMAT.md describes it.
type fields = map[uint64]any

// encodeRun builds a signed run as FORMAT.md describes it, without the package's own encoder.
func encodeRun(sender []byte, from uint64, beats ...fields) []byte {
	signature := sign(must(wire.Marshal([]any{"vungxa beats 1", device[:], from, 0, beats})))
	return must(wire.Marshal([]any{0, sender, from, 0, beats, signature}))
}

var publicKey = key.Public().(ed25519.PublicKey)

func TestARunIsEncodedAsTheFormatSays(t *testing.T) {
	full := Beat{
		AtMin: 100, UpMin: 1, Starts: 2, Cuts: 3, OffMin: 4, Bye: 5, Unsent: 6, OldestMin: 7, Full: 8, FreeMiB: 9,
		BackupDay: 10, Keys: 11, Conflicts: 12, Refused: 13, Saves: 14, Version: "v1", Single: 16, LostFiles: 17,
		TimeHeld: 18, MainLocked: 19, Damaged: 20, DailyBackup: 21, Generation: 22, FilesWait: 23,
	}
	numbered := fields{}
	for n := range uint64(24) {
		numbered[n] = n
	}
	numbered[0], numbered[15] = 100, "v1"
	next := full
	next.AtMin, next.Unsent = 160, 0
	equal(t, "every field, then only the changes", run(t, 7, full, next).Bytes,
		encodeRun(device[:], 7, numbered, fields{0: 160, 6: false}))
	equal(t, "a run without its empty fields", run(t, 7, Beat{Full: 3}).Bytes, encodeRun(device[:], 7, fields{8: 3}))
}

func TestARelayedRunKeepsItsSignatureAndALaterVersionsFields(t *testing.T) {
	received := must(Read(encodeRun([]byte{}, 1, fields{0: 10, 99: "new"}), device, other)).(*Run)
	relayed := must(Read(must(received.Word(other)), other, crdt.Device{9})).(*Run)
	equal(t, "the device", relayed.Device, device)
	equal(t, "the heartbeats", relayed.Beats, []Beat{{AtMin: 10}})
	equal(t, "it verifies", relayed.Verify(publicKey), true)
	equal(t, "it verifies with another key", relayed.Verify(make([]byte, ed25519.PublicKeySize)), false)
}

func TestARunThatIsCutShortClaimsNoAge(t *testing.T) {
	for _, c := range []struct{ given, signed, agoMin int }{{MaxBeats, MaxBeats, 5}, {MaxBeats + 1, MaxBeats, 0}} {
		r := must(Read(must(Sign(device, 1, 5, make([]Beat, c.given), sign)).Bytes, device, other)).(*Run)
		equal(t, fmt.Sprint("the end and age of ", c.given), []any{r.To(), r.AgoMin}, []any{c.signed, c.agoMin})
	}
}

func TestALongVersionIsShortened(t *testing.T) {
	r := must(Read(run(t, 1, Beat{Version: "v1.2.3-0.20261102-abcdef"}).Bytes, device, other)).(*Run)
	equal(t, "the version", r.Beats[0].Version, "v1.2.3-0.2026110")
}

func TestHeldAndGoneComeBackAsTheyWereSent(t *testing.T) {
	for _, about := range []crdt.Device{other, {9}} {
		held := Held{Device: about, To: 9, First: 2, Last: 4}
		word := must(held.Word(other))
		equal(t, "held", must(Read(word, device, other)), &held)
		equal(t, "it names the device", len(word) > len(about), about != other)
	}
	equal(t, "gone", must(Read(must(Gone{2, 4}.Word()), device, other)), &Gone{2, 4})
}

func TestMessagesOfALaterVersionAreIgnored(t *testing.T) {
	for _, message := range [][]any{{}, {3, "new"}, {300}} {
		equal(t, fmt.Sprint(message), must(Read(must(wire.Marshal(message)), device, other)), nil)
	}
}

func TestMalformedMessagesAreRefused(t *testing.T) {
	encode := func(elements ...any) []byte { return must(wire.Marshal(elements)) }
	for name, word := range map[string][]byte{
		"not an array":               {0x01},
		"too long":                   encode(3, make([]byte, MaxWord)),
		"a run from 0":               encodeRun(device[:], 0, fields{}),
		"a run from a huge number":   encodeRun(device[:], 1<<63, fields{}),
		"a run without heartbeats":   encodeRun(device[:], 1, []fields{}...),
		"a run of too many":          encodeRun(device[:], 1, slices.Repeat([]fields{{}}, MaxBeats+1)...),
		"a short device":             encodeRun(device[:5], 1, fields{}),
		"a long device":              encodeRun(make([]byte, 17), 1, fields{}),
		"a short signature":          encode(0, device[:], 1, 0, []fields{{}}, []byte{1}),
		"text for a number":          encodeRun(device[:], 1, fields{0: "noon"}),
		"a gap that runs backwards":  encode(1, []byte{}, 9, 4, 2),
		"a gap past the newest":      encode(1, []byte{}, 9, 4, 10),
		"gone from 0":                encode(2, 0, 4),
		"gone with a backward range": encode(2, 4, 2),
	} {
		if _, err := Read(word, device, other); !errors.Is(err, ErrWord) {
			t.Errorf("%s: got %v, want ErrWord", name, err)
		}
	}
}

func TestThePassingOfTimeIsNoNews(t *testing.T) {
	quiet := []string{"AtMin", "UpMin", "OldestMin", "FreeMiB"}
	for field := range reflect.TypeFor[Beat]().Fields() {
		var b Beat
		if value := reflect.ValueOf(&b).Elem().FieldByIndex(field.Index); value.CanUint() {
			value.SetUint(1)
		} else {
			value.SetString("v2")
		}
		equal(t, field.Name+" is news", b.News(Beat{}), !slices.Contains(quiet, field.Name))
	}
}

func TestProtectionKeepsWhatOpensTheStore(t *testing.T) {
	for plain, want := range map[Keys]Keys{
		KeysUnknown: 0, KeysNone: 1, KeysEnvironment: 5, KeysFile: 6, KeysPassword: 7, 8: 8,
	} {
		got := plain.Protect()
		equal(t, fmt.Sprint("keys ", plain), []any{got, got.Class(), got.Protected()},
			[]any{want, plain, want != plain})
	}
}
