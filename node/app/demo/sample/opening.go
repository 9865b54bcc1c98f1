package sample

import (
	"maps"
	"time"

	"github.com/vungxa/vungxa/node/records/fields"
)

// openings names, by collection, the field that dates a record's arrival, and its first status.
var openings = map[string]struct{ arrived, statusField, status string }{
	"dossiers":  {"NgayTiepNhan", "TrangThaiHoSo", "2"},
	"petitions": {"NgayTiepNhan", "TrangThai", "received"},
	"tasks":     {"NgayGiao", "TrangThai", "new"},
	"letters":   {"NgayNhan", "TrangThai", "new"},
	"documents": {"NgayDen", "TrangThai", "new"},
}

// outcomes are the fields that nobody can fill in on a record's arrival.
var outcomes = []string{
	"NgayKetThucXuLy", "NgayTra", "NgayYeuCauBoSung", "GiayToConThieu", "LyDo", "HenTraLanDau",
	"NgayChuyen", "CanBoXuLy", "NgayGiaiQuyet", "TraLoi", "CongKhai", "NgayXong", "KetQua", "HanDau",
}

// Opening returns the record as it was entered on its arrival. It reports false if nothing has happened to it since.
func (r Record) Opening() (Record, bool) {
	opening := openings[r.Collection]
	arrived, known := fields.Number(opening.arrived).Lookup(r.Values)
	if !known || arrived >= r.At.UnixMilli() {
		return r, false
	}
	r.At, r.Values = time.UnixMilli(arrived).In(r.At.Location()), maps.Clone(r.Values)
	r.Officer, r.Values[opening.statusField] = onDuty(r.At), opening.status
	for first, due := range map[string]string{"HanDau": "Han", "HenTraLanDau": "NgayHenTra"} {
		if r.Values[first] != nil {
			r.Values[due] = r.Values[first]
		}
	}
	for _, name := range outcomes {
		delete(r.Values, name)
	}
	return r, true
}
