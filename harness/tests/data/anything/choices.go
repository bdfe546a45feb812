// Prints what Go's runtime leaves to chance: the order of a map, and the case that select takes.
package main

import "fmt"

func main() {
	squares := map[int]int{}
	for i := 0; i < 20; i++ {
		squares[i] = i * i
	}
	for key := range squares {
		fmt.Print(key, " ")
	}
	left, right := make(chan int, 40), make(chan int, 40)
	for i := 0; i < 40; i++ {
		select {
		case left <- i:
			fmt.Print("<")
		case right <- i:
			fmt.Print(">")
		}
	}
	fmt.Println()
}
