// Goroutines, a timeout and a local TCP server. Go reads the clock without libc.
package main

import (
	"fmt"
	"net"
	"os"
	"time"
)

func main() {
	begin := time.Now()
	answers := make(chan string)
	server, _ := net.Listen("tcp", "127.0.0.1:0")
	go func() {
		caller, _ := server.Accept()
		time.Sleep(time.Second)
		fmt.Fprint(caller, "hello")
		caller.Close()
	}()
	go func() {
		caller, _ := net.Dial("tcp", server.Addr().String())
		bytes := make([]byte, 9)
		count, _ := caller.Read(bytes)
		answers <- string(bytes[:count])
	}()
	fmt.Println(<-answers, time.Since(begin).Round(time.Second))
	select {
	case <-answers:
	case <-time.After(2 * time.Second):
		fmt.Println("nothing", time.Since(begin).Round(time.Second))
	}
	path, _ := os.Executable()
	fmt.Println(path, time.Now().Unix())
}
