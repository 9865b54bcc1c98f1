package members

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
)

// The topics of this package's requests between members. They are part of the protocol.
const (
	topicReport    = "report"
	topicHeartbeat = "beat"
	topicMachines  = "machines"
)

// Handler answers another member's request.
type Handler func(ctx context.Context, request []byte) (response []byte, err error)

// Call sends a request to another member, which answers with its handler for the topic.
func (c *Cluster) Call(ctx context.Context, to Peer, topic string, request []byte) ([]byte, error) {
	return c.cfg.Raft().Call(ctx, to.raftName, topic, request)
}

// mayAsk lets a former member ask only for a report, from which it learns that it was removed.
func (c *Cluster) mayAsk(caller, topic string) bool {
	return topic == topicReport || slices.ContainsFunc(c.Others(), func(p Peer) bool { return p.raftName == caller })
}

// answerUntilDone lets the handlers run. Raft receives requests earlier, when what they use isn't open yet.
func (c *Cluster) answerUntilDone(ctx context.Context) error {
	c.running.Store(true)
	defer c.running.Store(false)
	<-ctx.Done()
	return nil
}

func (c *Cluster) answer(ctx context.Context, topic string, request []byte) ([]byte, error) {
	if !c.running.Load() {
		return nil, errors.New("this member is starting or stopping")
	}
	switch topic {
	case topicReport:
		var serial uint64
		if err := json.Unmarshal(request, &serial); err != nil {
			return nil, err
		}
		return json.Marshal(c.ownReport(serial))
	case topicHeartbeat:
		return nil, c.receiveHeartbeat(request)
	case topicMachines:
		return c.cfg.Health().Answer(request)
	}
	if handle := c.cfg.Handlers[topic]; handle != nil {
		return handle(ctx, request)
	}
	return nil, fmt.Errorf("this member's program (%s) doesn't know that question", c.cfg.Program)
}
