// Includes gRPC. Its copy of Abseil may include <ciso646>, about which g++ warns.
#pragma once

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wcpp"
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/grpcpp.h>
#include <grpcpp/security/tls_credentials_options.h>
#include <grpcpp/support/byte_buffer.h>
#include <grpcpp/support/slice.h>
#pragma GCC diagnostic pop
