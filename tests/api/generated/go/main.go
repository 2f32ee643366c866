// SPDX-License-Identifier: GPL-3.0-or-later

// Calls the clients of oapi-codegen or ogen, as the argument says. Each line of the input names a method and has the answer
// that it gets. Each line of the output has the body that the client sent, and what it made of the answer.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"reflect"
	"strings"

	"check/oapi"
	"check/ogen"
)

//go:generate go run github.com/oapi-codegen/oapi-codegen/v2/cmd/oapi-codegen@v2.9.0 -generate types,client -package oapi -o oapi/api.go api.json
//go:generate go run github.com/ogen-go/ogen/cmd/ogen@v1.27.0 --target ogen --package ogen api.json

// An exchange stands in for the network.
type exchange struct {
	Method, Body string
	Status       int
	Headers      map[string]string
	sent         []byte
}

func (e *exchange) Do(request *http.Request) (*http.Response, error) {
	if request.Body != nil {
		e.sent, _ = io.ReadAll(request.Body)
	}
	answer := &http.Response{StatusCode: e.Status, Header: http.Header{}, Body: io.NopCloser(strings.NewReader(e.Body))}
	for name, text := range e.Headers {
		answer.Header.Set(name, text)
	}
	return answer, nil
}

func (e *exchange) Bearer(context.Context, ogen.OperationName) (ogen.Bearer, error) {
	return ogen.Bearer{Token: "any"}, nil
}

// skeleton has every object that a value of the type can contain, and nothing set in them.
func skeleton(of reflect.Type) reflect.Value {
	value := reflect.New(of).Elem()
	switch {
	case of == reflect.TypeFor[context.Context]():
		value.Set(reflect.ValueOf(context.Background()))
	case of == reflect.TypeFor[io.Reader]():
		value.Set(reflect.ValueOf(strings.NewReader("")))
	case of == reflect.TypeFor[ogen.PostInboxRecipientCursorReqSeq](): // it is required, and has no default
		value.Set(reflect.ValueOf(ogen.NewInt64PostInboxRecipientCursorReqSeq(0)))
	case of.Kind() == reflect.Interface && of.NumMethod() > 0:
		value.Set(skeleton(reflect.TypeFor[*ogen.Batch]()))
	case of.Kind() == reflect.Pointer && hasObject(of):
		value.Set(skeleton(of.Elem()).Addr())
	case of.Kind() == reflect.Slice && hasObject(of):
		value.Set(reflect.Append(value, skeleton(of.Elem())))
	case of.Kind() == reflect.Struct:
		for i := range of.NumField() {
			if of.Field(i).Name == "ContentType" && of.Field(i).Type.Kind() == reflect.String {
				value.Field(i).SetString("text/plain")
			} else if of.Field(i).IsExported() {
				value.Field(i).Set(skeleton(of.Field(i).Type))
			}
		}
	}
	return value
}

func hasObject(of reflect.Type) bool {
	if of.Kind() == reflect.Pointer || of.Kind() == reflect.Slice {
		return hasObject(of.Elem())
	}
	return of.Kind() == reflect.Struct && of.NumField() > 0 && of.Field(0).IsExported()
}

func call(method reflect.Value) (reflect.Value, error) {
	var arguments []reflect.Value
	for i := range method.Type().NumIn() {
		if !method.Type().IsVariadic() || i < method.Type().NumIn()-1 {
			arguments = append(arguments, skeleton(method.Type().In(i)))
		}
	}
	results := method.Call(arguments)
	err, _ := results[1].Interface().(error)
	return results[0], err
}

func byOapiCodegen(e *exchange) (any, error) {
	client, _ := oapi.NewClientWithResponses("http://127.0.0.1", oapi.WithHTTPClient(e))
	method := reflect.ValueOf(client).MethodByName(e.Method + "WithResponse")
	if !method.IsValid() {
		method = reflect.ValueOf(client).MethodByName(e.Method + "WithBodyWithResponse")
	}
	result, err := call(method)
	if err != nil {
		return nil, err
	}
	return result.Elem().FieldByName(fmt.Sprint("JSON", e.Status)).Interface(), nil
}

func byOgen(e *exchange) (any, error) {
	client, _ := ogen.NewClient("http://127.0.0.1", e, ogen.WithClient(e))
	result, err := call(reflect.ValueOf(client).MethodByName(strings.ReplaceAll(e.Method, "Id", "ID")))
	if err != nil {
		return nil, err
	}
	if object := reflect.Indirect(reflect.ValueOf(result.Interface())); object.Kind() == reflect.Struct {
		if body := object.FieldByName("Response"); body.IsValid() { // beside the headers
			return body.Addr().Interface(), nil
		}
	}
	return result.Interface(), nil
}

func main() {
	ask := map[string]func(*exchange) (any, error){"oapi-codegen": byOapiCodegen, "ogen": byOgen}[os.Args[1]]
	for input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout); input.More(); {
		var e exchange
		if err := input.Decode(&e); err != nil {
			log.Fatal(err)
		}
		parsed, err := ask(&e)
		if err != nil {
			parsed = err.Error()
		}
		if err := output.Encode(map[string]any{"sent": string(e.sent), "parsed": parsed}); err != nil {
			log.Fatal(e.Method, err)
		}
	}
}
