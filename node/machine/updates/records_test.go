package updates

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, offerRecords.Check(pack))
	testkit.Check(t, reportRecords.Check(pack))
}

func TestManifestFieldIsTheNumberOfTheManifestInThePack(t *testing.T) {
	offers, _ := testkit.Pack(t).Collection(Offers)
	field, _ := offers.Field(offerRecords.Manifest.Name())
	testkit.Equal(t, "the field's number", field.ID, manifestField)
}
