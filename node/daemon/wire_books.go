package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/office/books"
)

func (d *Daemon) booksPart() part.Part {
	return (&books.Service{
		Engine: d.engine, Pack: d.Pack, Now: d.opts.Now, Doubted: d.opts.clock.Doubted,
		Letterhead: d.letterhead, Notify: d.noticeBoard().Post, Log: d.opts.Log,
		Machines: func() (others []books.BookMachine, err error) {
			all, err := d.attendance.Machines()
			for _, m := range all {
				if m.Device != d.self.Claims.Device {
					others = append(others, books.BookMachine{Name: m.Name, LastMS: m.LastMS})
				}
			}
			return others, err
		},
	}).Part()
}
