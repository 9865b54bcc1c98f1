package sheet

import "slices"

// The tokens of a formula in an .xls file that matter here. They stand in reverse Polish order.
const (
	tokenAdd, tokenPower         = 0x03, 0x07 // and subtraction, multiplication and division between them
	tokenPlus, tokenPercent      = 0x12, 0x14 // and the minus sign between them
	tokenParentheses, tokenText  = 0x15, 0x17
	tokenAttribute               = 0x19
	tokenFunction, tokenVariadic = 0x21, 0x22

	attributeChoose, attributeSum = 0x04, 0x10
)

// operandBytes is how many bytes follow each of the common tokens.
var operandBytes = map[int]int{0x1c: 1, 0x1d: 1, 0x1e: 2, 0x1f: 8, 0x23: 4, 0x24: 4, 0x25: 8, 0x3a: 6, 0x3b: 10}

// numericFunctions are COUNT, SUM, AVERAGE, MIN, MAX, ABS, INT, ROUND, PRODUCT, ROUNDUP, ROUNDDOWN, SUMPRODUCT, SUMIF
// and COUNTIF, by their numbers.
var numericFunctions = []int{0, 4, 5, 6, 7, 24, 25, 27, 183, 212, 213, 228, 345, 346}

// givesNumber reports whether a formula of Excel 97 can only give a number. Libraries that don't calculate store an
// empty text as every formula's result, which can't be told from a true one in any other way.
func givesNumber(formula record) (numeric bool) {
	for len(formula.data) > 0 && !formula.short {
		token := formula.uint8()
		if token > 0x3f { // The upper bits say how an operand is passed.
			token = token&0x1f | 0x20
		}
		size, isOperand := operandBytes[token]
		switch {
		case token == tokenParentheses:
		case isOperand:
			formula.skip(size)
			numeric = false
		case token == tokenText:
			length := formula.uint8()
			formula.skip(length << (formula.uint8() & 1))
			numeric = false
		case token == tokenAttribute:
			kind := formula.uint8()
			if formula.skip(2); kind&attributeChoose != 0 {
				return false
			}
			numeric = numeric || kind&attributeSum != 0
		case token == tokenFunction, token == tokenVariadic:
			formula.skip(token - tokenFunction) // the number of arguments
			numeric = slices.Contains(numericFunctions, formula.uint16())
		case token >= tokenAdd && token < tokenText: // an operator
			numeric = token <= tokenPower || token >= tokenPlus && token <= tokenPercent
		default:
			return false
		}
	}
	return numeric && !formula.short
}
