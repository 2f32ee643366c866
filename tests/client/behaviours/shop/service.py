# SPDX-License-Identifier: GPL-3.0-or-later
"""A web service on asyncio, built as with FastAPI: one client for its lifespan, a route that sends
an order, and a background task that books parcels. It prints each booking, and writes its port
into the file `port`."""

import asyncio
import contextlib
import signal
from collections.abc import AsyncIterator
from pathlib import Path

import dsmsg


async def book(parcel: dsmsg.Message) -> None:
    await asyncio.sleep(0.01)
    print(parcel.payload["parcel"], flush=True)


@contextlib.asynccontextmanager
async def lifespan() -> AsyncIterator[dsmsg.AsyncClient]:
    async with dsmsg.AsyncClient() as client:
        booking = asyncio.create_task(client.work("parcels", book, jobs=4))
        yield client
    await booking


async def post_order(client: dsmsg.AsyncClient, number: int) -> str:
    try:
        await client.send({"order": number}, "orders", msg_id=f"order-{number}")
    except dsmsg.Unavailable:
        return "503 Service Unavailable"
    return "202 Accepted"


async def main() -> None:
    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        path = (await reader.readuntil(b"\r\n\r\n")).split()[1]
        status = await post_order(client, int(path.removeprefix(b"/orders/")))
        writer.write(f"HTTP/1.0 {status}\r\n\r\n".encode())
        writer.close()

    terminated = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, terminated.set)
    async with lifespan() as client, await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        Path("port").write_text(f"{server.sockets[0].getsockname()[1]}\n")
        await terminated.wait()


asyncio.run(main())
