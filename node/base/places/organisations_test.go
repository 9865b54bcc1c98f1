package places_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/base/places"
)

func TestOrganisationsHaveTheirOwnCodesAndNames(t *testing.T) {
	for _, want := range []places.Commune{
		{
			Code: "01290/party", Name: "Đảng ủy xã Bảo Lâm",
			Province: places.Province{Code: "04/party", Name: "Tỉnh ủy Cao Bằng"},
		},
		{
			Code: "00004/party", Name: "Đảng ủy phường Ba Đình",
			Province: places.Province{Code: "01/party", Name: "Thành ủy Hà Nội"},
		},
		{
			Code: "01290/front", Name: "MTTQ xã Bảo Lâm",
			Province: places.Province{Code: "04/front", Name: "Ủy ban MTTQ tỉnh Cao Bằng"},
		},
	} {
		if got, _ := places.Member(want.Code); got != want {
			t.Errorf("got %v, want %v", got, want)
		}
		server, offices, _ := places.Members(want.Province.Code)
		if server != want.Province || !slices.Contains(offices, want) || len(offices) != places.Count(server.Code) {
			t.Errorf("%v has %d offices; want %v among them", server, len(offices), want)
		}
	}
}

func TestThereIsNoOtherOrganisationAndNoCentreOfOne(t *testing.T) {
	for _, code := range []string{"01290/club", "04/club", "01290/", "04/", "01290/party/front", "00/party", "/party"} {
		_, isMember := places.Member(code)
		if _, _, isServer := places.Members(code); isMember || isServer {
			t.Errorf("%q is a member: %t; a server: %t", code, isMember, isServer)
		}
	}
}
