package officesheet

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/internal/base/loop"
	"github.com/vungxa/vungxa/node/internal/feature/part"
)

// Part returns what the office's sheet adds to an office's machine.
func (s *Service) Part() part.Part {
	return part.Part{
		Name: "office sheet",
		Loops: []loop.Loop{{
			Name: "officesheet.follow", Every: time.Hour, Watch: []string{collection},
			Run: func(ctx context.Context) error { return s.Follow(ctx) },
		}},
	}
}
