package updates

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := enginetest.Pack(t)
	enginetest.Check(t, offerRecords.Check(pack))
	enginetest.Check(t, reportRecords.Check(pack))
}

func TestManifestFieldIsTheNumberOfTheManifestInThePack(t *testing.T) {
	offers, _ := enginetest.Pack(t).Collection(Offers)
	field, _ := offers.Field(offerRecords.Manifest.Name())
	enginetest.Equal(t, "the field's number", field.ID, manifestField)
}
