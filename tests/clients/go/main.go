// Runs two commands at the port that is given, by Basic and by NTLM, and prints what came of each.
package main

import (
	"fmt"
	"log"
	"os"
	"strconv"
	"time"

	"github.com/masterzen/winrm"
	"github.com/masterzen/winrm/soap"
)

// NTLM authenticates a connection, but the library takes each step of the handshake from a pool. While it sends input
// and receives output at the same time, it may answer a challenge on the wrong connection, which a server must reject.
// separateNTLM therefore gives each request its own pool.
type separateNTLM struct{ endpoint *winrm.Endpoint }

func (s *separateNTLM) Transport(endpoint *winrm.Endpoint) error {
	s.endpoint = endpoint
	return nil
}

func (s *separateNTLM) Post(client *winrm.Client, request *soap.SoapMessage) (string, error) {
	var transport winrm.ClientNTLM
	if err := transport.Transport(s.endpoint); err != nil {
		return "", err
	}
	return transport.Post(client, request)
}

func show(output string, errors string, status int, err error) {
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%d %q %q\n", status, output, errors)
}

func main() {
	port, err := strconv.Atoi(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	endpoint := winrm.NewEndpoint("127.0.0.1", port, false, false, nil, nil, nil, 2*time.Minute)
	ntlm := *winrm.DefaultParameters
	ntlm.TransportDecorator = func() winrm.Transporter { return &separateNTLM{} }
	for _, parameters := range []*winrm.Parameters{winrm.DefaultParameters, &ntlm} {
		client, err := winrm.NewClientWithParameters(endpoint, "Administrator", os.Getenv("WINRM_PASSWORD"), parameters)
		if err != nil {
			log.Fatal(err)
		}
		show(client.RunWithString(winrm.Powershell("(Get-ClusterGroup web).OwnerNode.Name"), ""))
		show(client.RunWithString("powershell -Command -", "'Büro 東'\nexit 7\n"))
	}
}
