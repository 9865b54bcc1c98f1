package demo

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/benefits"
	"github.com/vungxa/vungxa/node/office/people/handouts"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// addHandout gives the poor households money and rice. The first hamlet has been paid.
func addHandout(ctx context.Context, office *daemon.Daemon, scope crdt.Scope, now time.Time) error {
	env := part.Env{
		Unfiltered: office.Engine(), Pack: office.Pack, Scope: scope, Now: func() time.Time { return now },
		Rand: rand.NewChaCha8([32]byte{}),
	}
	s := &handouts.Service{Env: env, Roll: benefits.New(benefits.Config{Env: env}).Roll}
	roll, err := s.Roll()
	if err != nil {
		return err
	}
	var poor []string
	for id, home := range roll.Homes {
		if home.Class == households.Poor && len(home.Members) > 0 {
			poor = append(poor, id.String())
		}
	}
	if len(poor) == 0 { // No review is in force on that day.
		return nil
	}
	made, err := s.Make(ctx, sample.Registrar, handouts.NewHandout{
		Key: "demo", Title: "Quà cho hộ nghèo", From: households.Households, Money: "600000",
		Goods: "Gạo", Unit: "kg", Quantity: "15", GoodsEach: true,
	}, poor)
	if err != nil {
		return err
	}
	view, err := s.View(made.ID)
	if err != nil {
		return err
	}
	pay := handouts.HandoutAction{Action: "pay", Rows: map[string]int64{}}
	for _, row := range view.Hamlets[0].Rows {
		pay.Rows[row.ID] = int64(row.Version)
	}
	_, err = s.Act(ctx, sample.Registrar, made.ID, pay)
	return err
}
