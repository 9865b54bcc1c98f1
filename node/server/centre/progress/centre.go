package progress

import (
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/downlink"
)

// Centre reads the provinces' reports, and sends them target dates.
type Centre struct {
	Config
	Provinces downlink.Communes
}

// Read returns the progress of all provinces that have joined.
func (c *Centre) Read(context.Context) (RoadmapProgress, error) {
	joined, errJoined := c.Provinces.Joined()
	held, errHeld := readShared(c.Provinces)
	if err := errors.Join(errJoined, errHeld); err != nil {
		return RoadmapProgress{}, err
	}
	return c.view(joined, held)
}

// TargetRequest replaces the target dates of one phase. Without dates, it withdraws them.
type TargetRequest struct {
	PhaseDates
	Provinces []string `json:"provinces" nullable:"false" maxItems:"100" doc:"Their codes. Empty: all that have joined."`
}

// SetTarget sends target dates on behalf of an officer. After an error some provinces may have them, and it is safe to
// repeat the request.
func (c *Centre) SetTarget(ctx context.Context, officer string, r TargetRequest) error {
	national, err := c.Map()
	if err != nil {
		return err
	}
	if r.Phase < 1 || r.Phase > len(national.Phases) {
		return node.Errorf(node.Invalid, "Lộ trình có các bước từ 1 đến %d.", "the roadmap has the phases 1 to %d",
			len(national.Phases))
	}
	for _, day := range []string{r.RegionIII, r.Others} {
		if at, err := time.Parse(time.DateOnly, day); day != "" && (err != nil || at.Year()/100 != 20) {
			return node.Errorf(node.Invalid, "%q không phải một ngày trong các năm 2000–2099.",
				"%q isn't a day in the years 2000 to 2099", day)
		}
	}
	chosen, err := downlink.Chosen(c.Provinces, r.Provinces)
	if err != nil {
		return level.Centre.Select(err)
	}
	if len(chosen) == 0 {
		return node.Errorf(node.Conflict, "Chưa có tỉnh nào tham gia.", "no province has joined yet")
	}
	f, phase := targetRecords, strconv.Itoa(r.Phase)
	out := downlink.NewOutbox(f, officer)
	for _, province := range chosen {
		out.Add(downlink.ScopeOf(province.Code),
			f.Put(phase, f.Phase.Set(phase), f.RegionIII.Set(r.RegionIII), f.Others.Set(r.Others)))
	}
	return out.Send(ctx, c.Provinces.SaveIn)
}
