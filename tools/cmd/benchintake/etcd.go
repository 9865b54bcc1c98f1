package main

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

// etcdRate has each writer put so many dossiers into an etcd cluster, one after the other. etcd only stores their
// bytes, while a province also verifies, merges and indexes them, and signs receipts.
func etcdRate(ctx context.Context, dir string, d *loadgen.Dossiers, members, saves int) (r rate, err error) {
	urls, err := freeURLs(2 * members)
	if err != nil {
		return r, err
	}
	clients, peers := urls[:members], urls[members:]
	var cluster []string
	for i, peer := range peers {
		cluster = append(cluster, fmt.Sprintf("etcd-%d=%s", i, peer))
	}
	var pids []int
	for i := range members {
		name := fmt.Sprint("etcd-", i)
		etcd := exec.CommandContext(ctx, "etcd", "--name", name, "--data-dir", filepath.Join(dir, name),
			"--initial-cluster", strings.Join(cluster, ","),
			"--listen-peer-urls", peers[i], "--initial-advertise-peer-urls", peers[i],
			"--listen-client-urls", clients[i], "--advertise-client-urls", clients[i])
		etcd.Env = append(os.Environ(), "GOGC=", "GOMEMLIMIT=") // It keeps its own settings, as our servers do.
		if err := etcd.Start(); err != nil {
			return r, err
		}
		defer interrupt(etcd)
		pids = append(pids, etcd.Process.Pid)
	}
	for _, url := range clients {
		if err := awaitEtcd(url); err != nil {
			return r, err
		}
	}
	before := processorTime(pids)
	r.took, err = together(func(writer int) error {
		for n := range saves {
			value, err := json.Marshal(d.Values(writer, n))
			if err := errors.Join(err, put(clients[writer%members], fmt.Sprint(writer, "/", n), value)); err != nil {
				return err
			}
		}
		return nil
	})
	r.saves, r.used = writers*saves, processorTime(pids)-before
	return r, err
}

func processorTime(pids []int) (total time.Duration) {
	for _, pid := range pids {
		total += loadgen.ProcessorTime(pid)
	}
	return total
}

func awaitEtcd(url string) (err error) {
	for range 300 {
		if err = put(url, "ready", nil); err == nil {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	return err
}

func freeURLs(n int) (urls []string, err error) {
	for range n {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer l.Close() // It stays open until all ports are chosen, so that they differ.
		urls = append(urls, "http://"+l.Addr().String())
	}
	return urls, nil
}

var grpc = func() *http.Client {
	p := &http.Protocols{}
	p.SetUnencryptedHTTP2(true)
	return &http.Client{Transport: &http.Transport{Protocols: p}, Timeout: 30 * time.Second}
}()

// put calls etcd's KV.Put by gRPC, as etcd's own client does.
func put(url, key string, value []byte) error {
	var message []byte
	for field, b := range [][]byte{[]byte(key), value} {
		message = append(binary.AppendUvarint(append(message, byte((field+1)<<3|2)), uint64(len(b))), b...)
	}
	body := append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message))), message...)
	answer, err := grpc.Post(url+"/etcdserverpb.KV/Put", "application/grpc", bytes.NewReader(body))
	if err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, answer.Body)
	if status := answer.Trailer.Get("Grpc-Status"); err == nil && status != "0" {
		err = fmt.Errorf("etcd answers %q: %v", status, answer.Header)
	}
	return errors.Join(err, answer.Body.Close())
}
