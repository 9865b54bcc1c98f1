//go:build linux && integration

package systemtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node/internal/testkit/remains"
	"github.com/vungxa/vungxa/node/places"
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
	// A record that a wrong clock has dated ahead counts once its time has come. Without a change, the centre hears of
	// that at the hourly refresh, whose timer doesn't follow the skipped days.
	y.create(y.directed.main(), yearRegisters[0])
	y.settle(y.directed)
	want := recount{}
	for _, o := range y.communes {
		want.add(o.main())
	}
	for _, m := range y.directed.machines {
		var directives json.RawMessage
		m.do("GET", "directives?limit=20", nil, &directives)
		if !bytes.Contains(directives, []byte(yearDirective)) {
			y.Errorf("%s lacks the centre's directive: %s", m.name, directives)
		}
	}
	y.checkFigures(y.province, "", want)
	eventually(y.T, "the province's sums at the centre", func() error { return y.centre.compareFigures("", want) })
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
