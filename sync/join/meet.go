package join

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	_ "embed"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"time"

	"github.com/flynn/noise"
)

// Format is the version of the pairing protocol. Both sides must have the same.
const Format = 1

const (
	magic     = "VXJ"
	chance    = 32 // size of each side's nonce, from which the words are derived
	firstSize = 32 + chance + tag
	tag       = 16
)

var suite = noise.NewCipherSuite(noise.DH25519, noise.CipherChaChaPoly, noise.HashSHA256)

// greetingOf returns the caller's first, unencrypted bytes. They are also the handshake's prologue.
func greetingOf(id [4]byte) []byte {
	return append([]byte{magic[0], magic[1], magic[2], Format}, id[:]...)
}

func handshake(id [4]byte, secret []byte, caller bool) (*noise.HandshakeState, error) {
	return noise.NewHandshakeState(noise.Config{
		CipherSuite: suite, Pattern: noise.HandshakeNN, Initiator: caller, Prologue: greetingOf(id),
		PresharedKey: secret, PresharedKeyPlacement: 0,
	})
}

// call performs the caller's side of the handshake.
//
// The caller commits to its nonce before it learns the host's, and reveals it afterwards. So a man in the middle can't
// search for nonces that make the words match, and succeeds once in 2^40.
func call(line net.Conn, code Code) (*Conn, error) {
	if err := line.SetDeadline(time.Now().Add(greeting)); err != nil {
		return nil, err
	}
	h, err := handshake(code.ID, code.Secret, true)
	if err != nil {
		return nil, err
	}
	mine := make([]byte, chance)
	rand.Read(mine) // never fails: crypto/rand
	committed := sha256.Sum256(mine)
	first, _, _, err := h.WriteMessage(greetingOf(code.ID), committed[:])
	if err != nil {
		return nil, err
	}
	if _, err := line.Write(first); err != nil {
		return nil, fmt.Errorf("greet: %w", err)
	}
	if err := readAnswer(line); err != nil {
		return nil, err
	}
	second := make([]byte, firstSize)
	if _, err := io.ReadFull(line, second); err != nil {
		return nil, fmt.Errorf("greet: %w", err)
	}
	theirs, send, receive, err := h.ReadMessage(nil, second)
	if err != nil {
		return nil, ErrWrong // the host doesn't know the code
	}
	c := &Conn{line: line, id: code.ID, send: send, receive: receive, patience: Patience}
	c.words = wordsOf(h.ChannelBinding(), mine, theirs)
	return c, c.write(mine)
}

// readAnswer reads the host's first reply in pairing, and returns nil if the caller is admitted, or else the reason.
func readAnswer(line net.Conn) error {
	b := make([]byte, 2)
	if _, err := io.ReadFull(line, b); err != nil {
		return fmt.Errorf("greet: %w", err)
	}
	if int(b[0]) >= len(answers) {
		return ErrNotJoined
	}
	return answers[b[0]]
}

// greet performs the host's side of the handshake. An error that is in answers is sent to the caller.
func (h *host) greet(line net.Conn) (*Conn, error) {
	if err := line.SetDeadline(time.Now().Add(greeting)); err != nil {
		return nil, err
	}
	first := make([]byte, len(greetingOf([4]byte{}))+firstSize)
	if _, err := io.ReadFull(line, first[:len(magic)+1]); err != nil || string(first[:len(magic)]) != magic {
		return nil, errors.Join(ErrNotJoined, err)
	}
	if first[len(magic)] != Format {
		return nil, ErrFormat
	}
	if _, err := io.ReadFull(line, first[len(magic)+1:]); err != nil {
		return nil, err
	}
	id := [4]byte(first[len(magic)+1:])
	secret, name, err := h.secretOf(id)
	if err != nil {
		return nil, err
	}
	noise, err := handshake(id, secret, false)
	if err != nil {
		return nil, err
	}
	committed, _, _, err := noise.ReadMessage(nil, first[len(first)-firstSize:])
	if err != nil {
		return nil, ErrWrong
	}
	h.right(name)
	return open(line, noise, id, committed)
}

// open finishes the handshake with a caller that knows the code, and checks its nonce against its commitment.
func open(line net.Conn, h *noise.HandshakeState, id [4]byte, committed []byte) (*Conn, error) {
	mine := make([]byte, chance)
	rand.Read(mine) // never fails: crypto/rand
	second, receive, send, err := h.WriteMessage([]byte{0, Format}, mine)
	if err != nil {
		return nil, err
	}
	if _, err := line.Write(second); err != nil {
		return nil, err
	}
	c := &Conn{line: line, id: id, send: send, receive: receive, patience: Patience}
	theirs, err := c.read(chance)
	if err != nil {
		return nil, err
	}
	if shown := sha256.Sum256(theirs); !bytes.Equal(shown[:], committed) {
		return nil, errors.New("the caller shows another chance than it has committed itself to")
	}
	c.words = wordsOf(h.ChannelBinding(), theirs, mine)
	return c, nil
}

// wordList has 1,024 everyday words, one a line. No two sound alike in any region, or differ
// by their accents alone.
//
//go:embed words.txt
var wordList string

// wordsOf derives the four words, ten bits each, from a hash of the handshake and both nonces.
func wordsOf(binding, caller, host []byte) (words [4]string) {
	sum := sha256.New()
	for _, part := range [][]byte{[]byte("vungxa join words 1"), binding, caller, host} {
		sum.Write(part)
	}
	return wordsAt(binary.BigEndian.Uint64(sum.Sum(nil)))
}

// wordsAt returns the four comparison words that the top 40 bits select from wordList, ten bits each, highest first.
func wordsAt(bits uint64) (words [4]string) {
	all := strings.Split(wordList, "\n")
	for i := range words {
		words[i] = all[bits>>54]
		bits <<= 10
	}
	return words
}
