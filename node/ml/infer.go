// Package ml defines what the tasks of the on-device AI have in common. Each task is a subpackage that takes one
// input and returns a [Suggestion].
//
// A task never saves anything: the page marks a value as suggested until an officer accepts or rejects it. An office
// can switch each task off (see [Task.On]). The trained models ship in one file (see package models). DESIGN.md
// explains the methods and their limits.
package ml

import (
	"math"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
)

// Suggestion is a task's answer.
type Suggestion[T any] struct {
	Value T         `json:"value"`
	Score float64   `json:"score" doc:"How sure the task is, from 0 to 1."`
	Why   node.Text `json:"why"`
}

// Round rounds a score to three decimals.
func Round(score float64) float64 { return math.Round(score*1000) / 1000 }

// Task is one kind of suggestion. Its value names the task's switch, a field of [Switches].
type Task string

// The tasks.
const (
	Procedure Task = "ThuTuc"
	Accents   Task = "ThemDau"
	Petition  Task = "PhanAnh"
	Extract   Task = "DocGiay"
	Late      Task = "NguyCoTre"
	Ask       Task = "HoiBangLoi"
)

// Switches is the collection whose single record says which tasks the office uses.
const Switches = "suggestions"

// Records are the office's records; the engine implements it.
type Records interface {
	EachRecord(collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
}

// On reports whether the office uses the task. It does unless someone has switched it off.
func (t Task) On(office Records) (bool, error) {
	on := true
	err := office.EachRecord(Switches, func(_ crdt.RecordID, _ int64, values map[string]any) error {
		on = on && values[string(t)] != false
		return nil
	})
	return on, err
}

// Require returns an error for the officer if the task is switched off.
func (t Task) Require(office Records) error {
	on, err := t.On(office)
	if on || err != nil {
		return err
	}
	return node.Errorf(node.Conflict, "Gợi ý này đang tắt. Người quản trị bật lại được trong Cài đặt, mục Gợi ý của máy.",
		"this kind of suggestion is switched off; an administrator can switch it on in the settings")
}
