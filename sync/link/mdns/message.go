package mdns

import (
	"fmt"
	"slices"
	"strings"

	"golang.org/x/net/dns/dnsmessage"
)

// Names and times of the service.
const (
	serviceName = "_vungxa._tcp.local."
	ttlSeconds  = 120
	recordsMax  = 16 // of a message that are looked at
)

// question returns the encoded mDNS query that asks all nodes on the local network to announce themselves.
func question() ([]byte, error) {
	name, err := dnsmessage.NewName(serviceName)
	if err != nil {
		return nil, err
	}
	m := dnsmessage.Message{Questions: []dnsmessage.Question{{Name: name, Type: dnsmessage.TypePTR, Class: dnsmessage.ClassINET}}}
	return m.Pack()
}

// answer returns the mDNS announcement of the node named instance at a port, with an optional note in its TXT record.
func answer(instance string, port uint16, note ...byte) ([]byte, error) {
	service, err := dnsmessage.NewName(serviceName)
	if err != nil {
		return nil, err
	}
	full, err := dnsmessage.NewName(instance + "." + serviceName)
	if err != nil {
		return nil, fmt.Errorf("mdns: %w", err)
	}
	host, err := dnsmessage.NewName(instance + ".local.")
	if err != nil {
		return nil, fmt.Errorf("mdns: %w", err)
	}
	header := func(n dnsmessage.Name) dnsmessage.ResourceHeader {
		return dnsmessage.ResourceHeader{Name: n, Class: dnsmessage.ClassINET, TTL: ttlSeconds}
	}
	m := dnsmessage.Message{
		Header: dnsmessage.Header{Response: true, Authoritative: true},
		Answers: []dnsmessage.Resource{
			{Header: header(service), Body: &dnsmessage.PTRResource{PTR: full}},
			{Header: header(full), Body: &dnsmessage.SRVResource{Port: port, Target: host}},
			{Header: header(full), Body: &dnsmessage.TXTResource{TXT: noteStrings(note)}},
		},
	}
	return m.Pack()
}

// parse returns whether a message is a query for nodes, or else the name and port that it announces. The port is 0 for
// any other message.
func parse(b []byte) (asked bool, instance string, port uint16) {
	var p dnsmessage.Parser
	header, err := p.Start(b)
	if err != nil {
		return false, "", 0
	}
	if !header.Response {
		return asks(&p), "", 0
	}
	if p.SkipAllQuestions() != nil {
		return false, "", 0
	}
	for range recordsMax {
		h, err := p.AnswerHeader()
		if err != nil {
			return false, "", 0
		}
		instance, ours := strings.CutSuffix(strings.ToLower(h.Name.String()), "."+serviceName)
		if !ours || h.Type != dnsmessage.TypeSRV {
			if p.SkipAnswer() != nil {
				return false, "", 0
			}
			continue
		}
		srv, err := p.SRVResource()
		if err != nil {
			return false, "", 0
		}
		return false, instance, srv.Port
	}
	return false, "", 0
}

func asks(p *dnsmessage.Parser) bool {
	for range recordsMax {
		q, err := p.Question()
		if err != nil {
			return false
		}
		if q.Type == dnsmessage.TypePTR && strings.EqualFold(q.Name.String(), serviceName) {
			return true
		}
	}
	return false
}

// notePiece is how many bytes of an announcement's note fit in one string of a TXT record, after the one-letter key
// that DNS-SD wants for each: a=…, b=….
const notePiece = 255 - len("a=")

func noteStrings(note []byte) (all []string) {
	if len(note) == 0 {
		return []string{""}
	}
	for piece := range slices.Chunk(note, notePiece) {
		all = append(all, noteKey(len(all))+string(piece))
	}
	return all
}

func noteKey(i int) string { return string(rune('a'+i)) + "=" }

// noteOf returns the note (see Config.Note) in an mDNS announcement's TXT record, or nil if there is none.
func noteOf(b []byte) (note []byte) {
	var p dnsmessage.Parser
	if _, err := p.Start(b); err != nil || p.SkipAllQuestions() != nil {
		return nil
	}
	for range recordsMax {
		h, err := p.AnswerHeader()
		if err != nil {
			return nil
		}
		if h.Type != dnsmessage.TypeTXT {
			if p.SkipAnswer() != nil {
				return nil
			}
			continue
		}
		record, _ := p.TXTResource() // One that can't be read has no strings.
		for i, text := range record.TXT {
			piece, ok := strings.CutPrefix(text, noteKey(i))
			if !ok {
				return nil
			}
			note = append(note, piece...)
		}
		return note
	}
	return nil
}
