//go:build linux && integration

package systemtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/testkit/remains"
)

const yearDirective = "Giảm hồ sơ quá hạn"

// joinCentre founds the centre, and has the province join it. The centre itself suffers no faults.
func (y *year) joinCentre() {
	y.centre = y.foundServer("the centre", places.Country.Code, false)
	y.province.join(y.centre, smallProvince)
}

// passOnDirective sends a directive from the centre, through the province, to one commune.
func (y *year) passOnDirective() {
	y.directed = oneOf(y.casePlan, y.unmergedCommunes())
	y.say("the centre's directive goes to %s", y.directed.code)
	y.centre.do("POST", "directives", values{
		"text": yearDirective, "owner": "Văn phòng", "units": []string{smallProvince},
		"deadline": y.today.AddDate(0, 14, 0).Format(time.DateOnly), // The province's clock may be a year ahead.
		"aims":     []values{{"figure": "dossiers.on_time", "target": 95}},
	}, nil)
	var list struct {
		Messages []struct{ ID, Edition string }
	}
	eventually(y.T, "the centre's directive at the province", func() error {
		if y.province.do("GET", "province/from-centre", nil, &list); len(list.Messages) != 1 {
			return fmt.Errorf("it has %+v", list)
		}
		return nil
	})
	decision := values{
		"id": list.Messages[0].ID, "edition": list.Messages[0].Edition, "communes": []string{y.directed.code},
	}
	// It needs the commune's figures, which are counted again after a clock was set back.
	eventually(y.T, "passing it on", func() error {
		return y.province.try("POST", "province/from-centre", decision, nil)
	})
	y.settle(y.directed)
}

// checkCentre wants the directive in its commune, the recounted sums at the centre, and no officer's text there.
func (y *year) checkCentre() {
	y.create(y.directed.main(), yearRegisters[0]) // A change has the sums sent without the timer.
	y.settle(y.directed)
	y.checkSums("after a change")
	y.checkTimedRefresh()
	for _, m := range y.directed.machines {
		var directives json.RawMessage
		m.do("GET", "directives?limit=20", nil, &directives)
		if !bytes.Contains(directives, []byte(yearDirective)) {
			y.Errorf("%s lacks the centre's directive: %s", m.name, directives)
		}
	}
	y.checkClocks(y.centre)

	y.centre.shutDown()
	readable := false
	remains.Walk(y.T, y.centre.dir, func(place string, content []byte) {
		readable = readable || bytes.Contains(content, []byte("dossiers.received="))
		if word := yearWord.Find(content); word != nil {
			y.Errorf("the centre has %s in %s", word, place)
		}
	})
	if !readable {
		y.Error("the search of the centre's files doesn't even find the province's sums")
	}
}

// checkTimedRefresh wants sums that change with time alone to reach the centre. A dossier that is dated ahead counts
// once its time has come. The last save may still cause the first day's sending, but not the second's.
func (y *year) checkTimedRefresh() {
	mapNumber(y.calendar + refreshSuffix).Store(int64(time.Second)) // An hour's timer wouldn't follow the skipped days.
	days := []time.Time{y.today.AddDate(0, 0, 1), y.today.AddDate(0, 0, 2)}
	for _, day := range days {
		dossier := values{"MaTTHC": "2.000815", "ChuHoSo": "Nông Văn Mẫu", "NgayTiepNhan": day.Add(-time.Hour)}
		y.directed.main().do("POST", "collections/dossiers/records", values{"values": dossier}, nil)
	}
	y.settle(y.directed)
	for _, day := range days {
		y.skipTo(day)
		y.checkSums("after a day without a save")
	}
}

// checkSums compares the whole province's figures with a recount, there and at the centre.
func (y *year) checkSums(when string) {
	want := recount{}
	for _, o := range y.communes {
		want.add(o.main())
	}
	y.checkFigures(y.province, "", want)
	eventually(y.T, "the sums at the centre "+when, func() error { return y.centre.compareFigures("", want) })
}
