package daemon_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os/exec"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/daemon"
	"github.com/vungxa/vungxa/node/home"
)

var rateSaves = flag.Int("saves", 0, "how many saves each writer of TestMembersRate sends")

// rateWriters are offices that send at once, each one save after the other.
const rateWriters = 8

// TestMembersRate measures saves a second at 1 and 3 members, each save an append of its own that is
// answered when durable; and etcd with the same bytes. Ours are verified, merged and indexed as well.
func TestMembersRate(t *testing.T) {
	if *rateSaves == 0 {
		t.Skip("SKIPPED the measurement of members beside etcd: make bench-members")
	}
	var writers []writer
	for range rateWriters {
		writers = append(writers, newWriter(t))
	}
	for _, n := range []int{1, 3} {
		t.Run(fmt.Sprint("vungxa-", n), func(t *testing.T) {
			all := runMembers(t, n)
			rate(t, writers, func(i int, w writer, s *wire.Segment) error {
				if err := w.self.Directory.VerifySeal(s.Log, s.Seal); err != nil {
					return err
				}
				return all[i%n].TakeIn(t.Context(), []*wire.Segment{s})
			})
		})
		t.Run(fmt.Sprint("etcd-", n), func(t *testing.T) {
			all := runEtcd(t, n)
			rate(t, writers, func(i int, _ writer, s *wire.Segment) error {
				b, err := wire.EncodeSegment(s)
				return errors.Join(err, put(all[i%n], fmt.Sprint(s.Log, s.First), b))
			})
		})
	}
}

type writer struct {
	self     *home.Self
	segments []*wire.Segment
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// newWriter founds an office, and has it seal each save by itself.
func newWriter(t *testing.T) (w writer) {
	dir := t.TempDir()
	_, err := daemon.Found(t.Context(), dir, daemon.Founding{Commune: "03388", Officer: "Nông Thị Hoa"}, restOptions())
	noError(t, err)
	w.self, err = home.ReadPublic(dir)
	noError(t, err)
	d := office(t, dir)
	for i := range *rateSaves {
		save(t, d, i, i+1)
		heads, err := d.Engine().Heads(daemon.ScopeOf("03388"))
		noError(t, err)
		for log, head := range heads {
			if head.Seq > uint64(i) && (i == 0 && len(w.segments) == 0 || log == w.segments[0].Log) {
				after := uint64(0)
				if i > 0 {
					after = w.segments[i-1].Last()
				}
				s, err := d.Engine().Segment(log, after, 0)
				noError(t, err)
				w.segments = append(w.segments, s)
			}
		}
	}
	closed(t, d)
	if len(w.segments) != *rateSaves {
		t.Fatalf("%d segments of %d saves", len(w.segments), *rateSaves)
	}
	return w
}

func rate(t *testing.T, writers []writer, send func(int, writer, *wire.Segment) error) {
	var group errgroup.Group
	begun := time.Now()
	for i, w := range writers {
		group.Go(func() (err error) {
			for n := 0; n < len(w.segments) && err == nil; n++ {
				err = send(i, w, w.segments[n])
			}
			return err
		})
	}
	noError(t, group.Wait())
	t.Logf("%.0f saves a second", float64(len(writers)**rateSaves)/time.Since(begun).Seconds())
}

// untilSo asks until nothing is against it.
func untilSo(t *testing.T, holds func() error) {
	t.Helper()
	again, late := time.NewTicker(100*time.Millisecond), time.After(2*time.Minute)
	defer again.Stop()
	for err := holds(); err != nil; err = holds() {
		select {
		case <-again.C:
		case <-late:
			t.Fatal(err)
		}
	}
}

// runMembers runs a province's members in this process, with libp2p between them.
func runMembers(t *testing.T, n int) (all []*daemon.Daemon) {
	const passphrase = "một câu dài của tỉnh"
	first := t.TempDir()
	_, err := daemon.FoundProvince(t.Context(), first, daemon.ProvinceFounding{Province: "12", Officer: "Lò Thị Mẫu", Passphrase: passphrase, Listen: "127.0.0.1:0"}, restOptions())
	noError(t, err)
	d, stop := runMember(t, first)
	for i := 1; i < n; i++ {
		invited, err := d.AddMember(t.Context(), daemon.MemberOrder{Passphrase: passphrase})
		noError(t, err)
		dir := t.TempDir()
		noError(t, daemon.JoinMembers(t.Context(), dir, daemon.MemberJoining{Code: invited.Code, Machine: fmt.Sprint(i), Listen: "127.0.0.1:0"}, restOptions()))
		d, _ = runMember(t, dir)
		all = append(all, d)
		whole(t, d)
	}
	if n > 1 { // the first has opened itself anew, out of reach
		stop()
		d, _ = runMember(t, first)
		whole(t, d)
	}
	all = append(all, d)
	for _, d := range all {
		untilSo(t, d.Decided)
	}
	return all
}

func runMember(t *testing.T, dir string) (d *daemon.Daemon, stop func()) {
	opts := restOptions()
	opts.Listen = "127.0.0.1:0"
	d, err := daemon.New(dir, opts)
	noError(t, err)
	ctx, cancel := context.WithCancel(context.Background())
	var group errgroup.Group
	group.Go(func() error { return errors.Join(d.Run(ctx), d.Close()) })
	stop = func() { cancel(); noError(t, group.Wait()) }
	t.Cleanup(stop)
	return d, stop
}

func whole(t *testing.T, d *daemon.Daemon) {
	untilSo(t, func() error {
		all, err := d.Members(t.Context())
		if err == nil && all.State != "whole" {
			err = fmt.Errorf("%+v", all)
		}
		return err
	})
}

// runEtcd gives the addresses for clients.
func runEtcd(t *testing.T, n int) (clients []string) {
	var peers, cluster []string
	for i := range n {
		clients, peers = append(clients, freeURL(t)), append(peers, freeURL(t))
		cluster = append(cluster, fmt.Sprintf("m%d=%s", i, peers[i]))
	}
	for i := range n {
		etcd := exec.CommandContext(t.Context(), "etcd", "--name", fmt.Sprint("m", i), "--data-dir", t.TempDir(), "--initial-cluster", strings.Join(cluster, ","),
			"--listen-peer-urls", peers[i], "--initial-advertise-peer-urls", peers[i], "--listen-client-urls", clients[i], "--advertise-client-urls", clients[i])
		noError(t, etcd.Start())
		t.Cleanup(func() { _ = etcd.Wait() }) // it is killed
	}
	for _, at := range clients {
		untilSo(t, func() error { return put(at, "ready", nil) })
	}
	return clients
}

func freeURL(t *testing.T) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	noError(t, err)
	noError(t, l.Close())
	return "http://" + l.Addr().String()
}

var grpc = func() *http.Client {
	p := &http.Protocols{}
	p.SetUnencryptedHTTP2(true)
	return &http.Client{Transport: &http.Transport{Protocols: p}, Timeout: 30 * time.Second}
}()

// put is etcd's KV.Put by gRPC, as its own client sends it.
func put(at, key string, value []byte) error {
	var m []byte
	for field, b := range [][]byte{[]byte(key), value} {
		m = append(binary.AppendUvarint(append(m, byte((field+1)<<3|2)), uint64(len(b))), b...)
	}
	answer, err := grpc.Post(at+"/etcdserverpb.KV/Put", "application/grpc", bytes.NewReader(append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(m))), m...)))
	if err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, answer.Body)
	if status := answer.Trailer.Get("Grpc-Status"); err == nil && status != "0" {
		err = fmt.Errorf("etcd answers %q: %v", status, answer.Header)
	}
	return errors.Join(err, answer.Body.Close())
}
